# redis-py: USER PASSWORD SENTINEL…
import sys

import redis

user, password, *hosts = sys.argv[1:]
login = {"username": user, "password": password}
sentinels = redis.Sentinel([(host, 26379) for host in hosts], sentinel_kwargs=login, decode_responses=True, **login)
client = sentinels.master_for("mymaster")
for line in sys.stdin:
    try:
        answer = client.execute_command(*line.split())
    except redis.RedisError as error:
        answer = f"error: {error}"
    print(answer, flush=True)
