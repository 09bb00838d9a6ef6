# Arguments: URL write|read. ForeignClientsIT describes the lines.
# Avro uses the older API of confluent-kafka, because Debian has no fastavro.
import json
import sys

from confluent_kafka import avro
from confluent_kafka.avro.serializer.message_serializer import MessageSerializer
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

url, action = sys.argv[1:]
client = SchemaRegistryClient({'url': url})
avro_serde = MessageSerializer(avro.CachedSchemaRegistryClient({'url': url}))
ORDER = {'item': 'tea', 'total': {'cents': 250}}
AVRO = json.dumps({'type': 'record', 'name': 'Order', 'fields': [
    {'name': 'item', 'type': 'string'},
    {'name': 'total', 'type': {'type': 'record', 'name': 'Money', 'fields': [{'name': 'cents', 'type': 'int'}]}}]})
JSON = json.dumps({'title': 'Order', 'type': 'object', 'properties': {'item': {'type': 'string'}, 'total': {'type': 'object'}}})


def protobuf_class(kind):
    order = descriptor_pb2.FileDescriptorProto(name='order.proto', package='shop', syntax='proto3')
    money = descriptor_pb2.FileDescriptorProto(name='money.proto', package='shop', syntax='proto3')
    fields = order.message_type.add(name='Order').field
    fields.add(name='item', number=1, label=1, type=9)
    fields.add(name='total', number=2, label=1, type=11, type_name='.shop.Money')
    (order if kind == 'plain' else money).message_type.add(name='Money').field.add(name='cents', number=1, label=1, type=5)
    if kind != 'plain':
        order.dependency.append('money.proto')
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(money.SerializeToString())
    pool.AddSerializedFile(order.SerializeToString())
    return message_factory.MessageFactory(pool).GetPrototype(pool.FindMessageTypeByName('shop.Order'))


def write(format, kind, context):
    if format == 'AVRO':
        return avro_serde.encode_record_with_schema(context.topic, avro.loads(AVRO), ORDER)
    if format == 'JSON':
        return JSONSerializer(JSON, client)(ORDER, context)
    order = protobuf_class(kind)
    return ProtobufSerializer(order, client)(order(**ORDER), context)


def read(format, kind, context, record):
    if format == 'PROTOBUF':
        value = ProtobufDeserializer(protobuf_class(kind))(record, context)
        return value.item, value.total.cents
    value = avro_serde.decode_message(record) if format == 'AVRO' else JSONDeserializer(JSON)(record, context)
    return value['item'], value['total']['cents']


for line in sys.stdin:
    topic, *rest = line.split()
    _, format, kind = topic.split('-')
    context = SerializationContext(topic, MessageField.VALUE)
    if action == 'write':
        print(topic, write(format, kind, context).hex())
    else:
        print(topic, *read(format, kind, context, bytes.fromhex(rest[0])))
