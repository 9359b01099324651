// ioredis or node-redis: LIBRARY USER PASSWORD SENTINEL…
const readline = require('node:readline')
const Redis = require('ioredis')
const { createSentinel } = require('redis')

const [library, username, password, ...hosts] = process.argv.slice(2)
const sentinels = hosts.map((host) => ({ host, port: 26379 }))
const login = { username, password }
const client = library === 'ioredis'
  ? new Redis({ name: 'mymaster', sentinels, sentinelUsername: username, sentinelPassword: password, ...login })
  : createSentinel({ name: 'mymaster', sentinelRootNodes: sentinels, sentinelClientOptions: login, nodeClientOptions: login })
client.on('error', (error) => console.error(error.message))

async function main() {
  if (library !== 'ioredis') await client.connect()
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [, key, value] = line.split(' ')
    console.log(await client.set(key, value).catch((error) => `error: ${error.message}`))
  }
}
main()
