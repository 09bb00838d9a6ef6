// Writes a record over TLS and reads it in a group. The secret is a password, a token or a certificate file.
const assert = require('assert')
const fs = require('fs')
const { Kafka, logLevel } = require('kafkajs')

const [bootstrap, authority, mechanism, secret] = process.argv.slice(2)
const config = { brokers: [bootstrap], ssl: { ca: fs.readFileSync(authority) }, logLevel: logLevel.NOTHING }
if (mechanism === 'SSL') {
  config.ssl.key = config.ssl.cert = fs.readFileSync(secret)
} else {
  config.sasl = { mechanism, username: 'alice', password: secret, oauthBearerProvider: async () => ({ value: secret }) }
}

async function main() {
  const kafka = new Kafka(config)
  const value = 'x'.repeat(200000)
  const producer = kafka.producer()
  await producer.connect()
  await producer.send({ topic: 'lines', messages: [{ value }] })
  const consumer = kafka.consumer({ groupId: 'readers' })
  await consumer.subscribe({ topic: 'lines', fromBeginning: true })
  const { message } = await new Promise(resolve => consumer.run({ eachMessage: async record => resolve(record) }))
  assert.strictEqual(message.value.toString(), value)
  console.log('all as expected')
  process.exit(0)
}

main()
