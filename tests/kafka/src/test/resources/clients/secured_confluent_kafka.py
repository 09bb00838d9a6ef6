"""Writes a record over TLS and reads it in a group. The secret is a password, a token or a certificate file."""
import sys
import time

from confluent_kafka import Consumer, Producer

bootstrap, authority, mechanism, secret = sys.argv[1:]
config = {"bootstrap.servers": bootstrap, "ssl.ca.location": authority, "security.protocol": "SASL_SSL"}
if mechanism == "SSL":
    config.update({"security.protocol": "SSL", "ssl.certificate.location": secret, "ssl.key.location": secret})
elif mechanism == "OAUTHBEARER":
    config.update({"sasl.mechanism": mechanism, "oauth_cb": lambda _: (secret, time.time() + 3600)})
else:
    config.update({"sasl.mechanism": mechanism, "sasl.username": "alice", "sasl.password": secret})
value = b"x" * 200_000
producer = Producer(config)
producer.produce("lines", value)
assert producer.flush(30) == 0
consumer = Consumer({**config, "group.id": "readers", "auto.offset.reset": "earliest"})
consumer.subscribe(["lines"])
assert consumer.poll(30).value() == value
consumer.close()
print("all as expected")
