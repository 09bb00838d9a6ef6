package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/** Writes records from one byte to 900 KB and reads them again, with any version of Kafka's Java client. */
public final class SecuredRoundTrip {
    private SecuredRoundTrip() {}

    /** Runs with the client settings of a file, and prints the client's version. */
    public static void main(String[] arguments) throws Exception {
        run(Utils.propsToMap(Utils.loadProps(arguments[0])));
        var version = new Properties();
        version.load(KafkaProducer.class.getResourceAsStream("/kafka/kafka-version.properties"));
        System.out.println("passed with " + version.get("version"));
    }

    static void run(Map<String, Object> config) throws Exception {
        var partition = new TopicPartition(UUID.randomUUID().toString(), 0);
        List<ByteBuffer> sent = new ArrayList<>();
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int bytes : new int[] {1, 16_384, 900_000, 65_536, 900_000, 100}) {
                byte[] value = new byte[bytes];
                new Random(sent.size()).nextBytes(value);
                sent.add(ByteBuffer.wrap(value));
                producer.send(new ProducerRecord<>(partition.topic(), 0, null, value))
                        .get();
            }
        }
        Map<String, Object> reading = new HashMap<>(config);
        reading.put("fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(reading, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            List<ByteBuffer> received = new ArrayList<>();
            while (received.size() < sent.size()) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(ByteBuffer.wrap(record.value())));
            }
            assertThat(received).isEqualTo(sent);
        }
    }

    /** Gives the client the token of its JAAS entry. */
    public static final class FixedToken implements AuthenticateCallbackHandler {
        private String value;

        private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
                implements OAuthBearerToken {}

        @Override
        public void configure(Map<String, ?> config, String mechanism, List<AppConfigurationEntry> entries) {
            value = (String) entries.get(0).getOptions().get("token");
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            if (!(callbacks[0] instanceof OAuthBearerTokenCallback callback)) {
                throw new UnsupportedCallbackException(callbacks[0]);
            }
            callback.token(new Token(value, Set.of(), System.currentTimeMillis() + 3_600_000, "alice", null));
        }

        @Override
        public void close() {}
    }
}
