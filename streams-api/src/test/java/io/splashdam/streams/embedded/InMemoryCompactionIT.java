package io.splashdam.streams.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class InMemoryCompactionIT {
    @Test
    void aChangelogInMemoryIsCompacted() {
        var text = Serdes.String();
        try (var splashdam = Splashdam.inMemory(Map.of("log.cleaner.backoff.ms", "50"))) {
            splashdam.client().createTopic("a-changelog", 1, Map.of("cleanup.policy", "compact"));
            try (var writer = TopicWriter.of(splashdam, "a-changelog", text, text)) {
                for (int i = 0; i < 100; i++) {
                    writer.write("k" + i % 2, "x".repeat(100_000), i);
                    writer.flush();
                }
            }

            var log = Broker.of(splashdam).partitions().all().stream()
                    .filter(each -> each.topic().equals("a-changelog"))
                    .findFirst()
                    .orElseThrow()
                    .log();
            await().atMost(Duration.ofMinutes(1)).until(() -> log.sizeBytes() < 4_000_000);
            assertThat(TopicReader.latest(splashdam, "a-changelog", text, text)).containsOnlyKeys("k0", "k1");
        }
    }
}
