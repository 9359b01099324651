# redis-rb: USER PASSWORD SENTINEL…
require 'redis'

username, password, *hosts = ARGV
login = { username: username, password: password }
client = Redis.new(url: 'redis://mymaster', sentinels: hosts.map { |host| { host: host, port: 26379, **login } }, **login)
$stdout.sync = true
$stdin.each_line do |line|
  puts client.call(*line.split)
rescue Redis::BaseError => e
  puts "error: #{e.message}"
end
