package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a producer with {@code acks=0} loses nothing if it closes while the broker is not reading from it. */
@Tag("soak")
class UnacknowledgedProduceIT {
    private static final int RECORDS = 500;

    /** The last requests of these producers arrive together with the end of their connection. */
    private static final int SHORT_PRODUCERS = 40;

    private static final int SHORT_RECORDS = 10;

    @ParameterizedTest
    @CsvSource({"PLAINTEXT, TLSv1.3", "SSL, TLSv1.3", "SSL, TLSv1.2"})
    void requestsThatWaitForMemoryAreAppended(String protocol, String version, @TempDir Path directory)
            throws Exception {
        try (var secured = new SecuredBroker(directory)) {
            secured.start(
                    protocol,
                    "ssl.enabled.protocols=" + version,
                    "socket.request.max.bytes=64kb",
                    "queued.max.request.bytes=64kb");
            Map<String, Object> config = secured.client("SSL");
            config.putAll(
                    Map.of("security.protocol", protocol, "acks", "0", "batch.size", 0, "enable.metrics.push", false));

            sendAndClose(config, RECORDS);
            for (int i = 0; i < SHORT_PRODUCERS; i++) {
                sendAndClose(config, SHORT_RECORDS);
            }

            await().atMost(Duration.ofSeconds(30))
                    .pollInterval(Duration.ofMillis(5))
                    .untilAsserted(() -> assertThat(secured.broker().client().endOffset("zero", 0))
                            .isEqualTo(RECORDS + SHORT_PRODUCERS * SHORT_RECORDS));
        }
    }

    private static void sendAndClose(Map<String, Object> config, int records) {
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>("zero", "x".repeat(20_000)));
            }
        }
    }
}
