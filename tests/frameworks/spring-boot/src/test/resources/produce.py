"""Writes each line "TOPIC KEY HEX" of the standard input with librdkafka. Fails unless all records have been acknowledged."""
import sys

from confluent_kafka import Producer

failures = []
producer = Producer({"bootstrap.servers": sys.argv[1], "enable.idempotence": True, "partitioner": "murmur2_random"})
for line in sys.stdin:
    topic, key, value = line.split()
    producer.produce(topic, bytes.fromhex(value), key, on_delivery=lambda error, _: error and failures.append(error))
    producer.poll(0)
sys.exit(1 if producer.flush(60) or failures else 0)
