package io.splashdam.server.api.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.ring.FullRing;
import io.splashdam.broker.ring.Ring;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Produce requests while all slots of the ring are in use, although hardly any bytes are. */
@Timeout(60)
class FullRingProduceIT {
    private static final String PENDING_PRODUCE =
            "kafka_server_delayedoperationpurgatory_purgatorysize{delayedoperation=\"Produce\"} 1";

    @TempDir
    Path directory;

    @Test
    void aProduceRequestWaitsForASlotWithoutRepeatedOffers() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory, Map.of("ring.slots", "4"))) {
            String bootstrap = splashdam.listen(0);
            splashdam.client().createTopic("t", 1, Map.of());
            Ring ring = Broker.of(splashdam).ring();
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                            Map.of("bootstrap.servers", bootstrap, "enable.idempotence", false),
                            new StringSerializer(),
                            new StringSerializer());
                    Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                producer.partitionsFor("t");
                long before = ring.usage().rejections();
                Future<RecordMetadata> sent;
                try (FullRing full = new FullRing(ring)) {
                    sent = producer.send(new ProducerRecord<>("t", "a"));
                    await().atMost(Duration.ofSeconds(30))
                            .until(() -> Broker.of(splashdam).metrics().page().contains(PENDING_PRODUCE));
                    // Gives an event loop that repeats the offer the time for thousands of them.
                    for (int i = 0; i < 100; i++) {
                        admin.describeCluster().nodes().get();
                    }
                    assertThat(ring.usage().rejections() - before)
                            .as("requests that had to wait")
                            .isEqualTo(1);
                }
                assertThat(sent.get(30, TimeUnit.SECONDS).offset()).isZero();
            }
        }
    }
}
