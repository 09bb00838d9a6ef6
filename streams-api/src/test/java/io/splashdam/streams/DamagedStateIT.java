package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.state.KeyValueStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of an application's stores are damaged between or during its runs. */
class DamagedStateIT {
    private static final int KEYS = 3_000;

    @TempDir
    Path temp;

    private KafkaStreams start(Splashdam splashdam) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("counts"))
                .toStream()
                .to("out", Produced.with(Serdes.String(), Serdes.Long()));
        StreamsConfig config = StreamsConfig.of("words").with("state.dir", temp.resolve("state"));
        KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
        app.start();
        return app;
    }

    private void countAll(Splashdam splashdam, long expected) throws InterruptedException {
        Lines lines = new Lines(Broker.of(splashdam).client());
        lines.writeKeys("in", KEYS);
        try (KafkaStreams app = start(splashdam)) {
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60)))
                    .as("%s", app.failure())
                    .isTrue();
            for (int i = 0; i < KEYS; i++) {
                assertThat(app.<String, Long>store("counts").get("key-" + i)).isEqualTo(expected);
            }
        }
        assertThat(lines.readCounts("out"))
                .hasSize(KEYS)
                .allSatisfy((key, count) -> assertThat(count).isEqualTo(expected));
    }

    private Path largest(String part) throws IOException {
        try (var files = Files.list(temp.resolve("state/words/0_0"))) {
            return files.filter(file -> file.getFileName().toString().contains(part))
                    .max(Comparator.comparing(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    private static void flip(Path file, double place) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) (place * bytes.length)] ^= 0x5a;
        Files.write(file, bytes);
    }

    @Test
    void damagedStoresAreSetAsideAndRestored() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            splashdam.client().createTopicIfAbsent("out", 1, Map.of());
            countAll(splashdam, 1);
            for (int run = 2; run < 5; run++) {
                Files.writeString(largest("CURRENT"), "");
                countAll(splashdam, run);
            }
        }
        try (var stores = Files.list(temp.resolve("state/words"))) {
            assertThat(stores.filter(Files::isDirectory)
                            .map(each -> each.getFileName().toString()))
                    .containsExactlyInAnyOrder("0_0", "0_0.damaged");
        }
    }

    /** A block is only checked when it is read: the application is running by then. */
    @Test
    void damageThatIsFoundWhileRunningIsRepairedWithoutARestart() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            splashdam.client().createTopicIfAbsent("out", 1, Map.of());
            countAll(splashdam, 1);
            flip(largest(".sst"), 0.3);
            countAll(splashdam, 2);
        }
        assertThat(temp.resolve("state/words/0_0.damaged/DAMAGED")).exists();
    }
}
