"""Writes a record over TLS and reads it in a group. The secret is a password, a token or a certificate file."""
import sys

import kafka

try:
    from kafka.sasl.oauth import AbstractTokenProvider
except ImportError:
    AbstractTokenProvider = object

bootstrap, authority, mechanism, secret = sys.argv[1:]


class Token(AbstractTokenProvider):
    def token(self):
        return secret


config = dict(bootstrap_servers=bootstrap, ssl_cafile=authority)
if mechanism == "SSL":
    config.update(security_protocol="SSL", ssl_certfile=secret, ssl_keyfile=secret)
else:
    config.update(security_protocol="SASL_SSL", sasl_mechanism=mechanism, sasl_plain_username="alice",
                  sasl_plain_password=secret, sasl_oauth_token_provider=Token())
value = b"x" * 200_000
kafka.KafkaProducer(**config).send("lines", value).get(30)
assert next(kafka.KafkaConsumer("lines", group_id="readers", auto_offset_reset="earliest", **config)).value == value
print("all as expected")
