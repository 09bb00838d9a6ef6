// Arguments: CLIENT URL write|read. ForeignClientsIT describes the lines.
const [, , name, url, action] = process.argv

const order = { item: 'tea', total: { cents: 250 } }
const money = { type: 'record', name: 'Money', fields: [{ name: 'cents', type: 'int' }] }
const avro = total => JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'item', type: 'string' }, { name: 'total', type: total }] })
const jsonMoney = { type: 'object', properties: { cents: { type: 'integer' } } }
const json = total => JSON.stringify({ type: 'object', properties: { item: { type: 'string' }, total } })
const protoOrder = 'message Order { string item = 1; Money total = 2; }'
const protoMoney = 'message Money { int32 cents = 1; }'

/** For each format: a plain schema, the name and text of a shared one, and a schema that refers to it. */
const schemas = {
  AVRO: [avro(money), 'Money', JSON.stringify(money), avro('Money')],
  JSON: [json(jsonMoney), 'http://example.com/money.json', JSON.stringify({ $id: 'http://example.com/money.json', ...jsonMoney }),
    json({ $ref: 'http://example.com/money.json' })],
  PROTOBUF: [`syntax = "proto3"; package shop; ${protoOrder} ${protoMoney}`, 'money.proto', `syntax = "proto3"; package shop; ${protoMoney}`,
    `syntax = "proto3"; package shop; import "money.proto"; ${protoOrder}`],
}

/** Registers the schemas of a topic, and returns the id. */
async function prepare(register, format, kind, topic) {
  const [plain, sharedName, shared, referring] = schemas[format]
  if (kind === 'plain') return register(`${topic}-value`, format, plain)
  await register(`${topic}-money`, format, shared)
  return register(`${topic}-value`, format, referring, [{ name: sharedName, subject: `${topic}-money`, version: 1 }])
}

function kafkajs() {
  const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry')
  const registry = new SchemaRegistry({ host: url })
  const register = async (subject, type, schema, references) => (await registry.register({ type, schema, references }, { subject })).id
  return {
    write: async (format, kind, topic) => registry.encode(await prepare(register, format, kind, topic), order),
    read: (format, topic, bytes) => registry.decode(bytes),
  }
}

function confluent() {
  const sr = require('@confluentinc/schemaregistry')
  const client = new sr.SchemaRegistryClient({ baseURLs: [url] })
  const register = (subject, schemaType, schema, references) => client.register(subject, { schemaType, schema, references })
  const serde = (format, side, config) => new sr[{ AVRO: 'Avro', JSON: 'Json', PROTOBUF: 'Protobuf' }[format] + side](client, sr.SerdeType.VALUE, config)

  // The serializer registers the descriptors and their imports itself.
  function writeProtobuf(kind, topic) {
    const { create, createFileRegistry, fromJson } = require('@bufbuild/protobuf')
    const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt')
    const field = (name, number, type, typeName) => ({ name, jsonName: name, number, type, label: 1, ...(typeName && { typeName }) })
    const moneyType = { name: 'Money', field: [field('cents', 1, 'TYPE_INT32')] }
    const orderType = { name: 'Order', field: [field('item', 1, 'TYPE_STRING'), field('total', 2, 'TYPE_MESSAGE', '.shop.Money')] }
    const file = (name, messageType, dependency = []) => ({ name, package: 'shop', syntax: 'proto3', messageType, dependency })
    const files = kind === 'plain' ? [file('order.proto', [orderType, moneyType])]
      : [file('money.proto', [moneyType]), file('order.proto', [orderType], ['money.proto'])]
    const type = createFileRegistry(fromJson(FileDescriptorSetSchema, { file: files })).getMessage('shop.Order')
    const serializer = serde('PROTOBUF', 'Serializer', { autoRegisterSchemas: true })
    serializer.registry.add(type)
    return serializer.serialize(topic, create(type, order))
  }

  return {
    write: async (format, kind, topic) => {
      if (format === 'PROTOBUF') return writeProtobuf(kind, topic)
      await prepare(register, format, kind, topic)
      return serde(format, 'Serializer', { useLatestVersion: true, validate: true }).serialize(topic, order)
    },
    read: (format, topic, bytes) => serde(format, 'Deserializer', { validate: true }).deserialize(topic, bytes),
  }
}

async function main() {
  const client = { kafkajs, confluent }[name]()
  for (const line of require('fs').readFileSync(0, 'utf8').trim().split('\n')) {
    const [topic, hex] = line.split(' ')
    const [, format, kind] = topic.split('-')
    if (action === 'write') {
      console.log(topic, (await client.write(format, kind, topic)).toString('hex'))
    } else {
      const value = await client.read(format, topic, Buffer.from(hex, 'hex'))
      console.log(topic, value.item, value.total.cents)
    }
  }
}

main().then(() => process.exit(0), error => { console.error(error); process.exit(1) })
