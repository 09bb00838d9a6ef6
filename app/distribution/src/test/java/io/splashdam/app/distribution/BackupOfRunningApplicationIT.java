package io.splashdam.app.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up a broker while a topology computes on it, with the installed command in a process of its own. The topology
 * commits its sums, its state and its input offsets together, so they must still agree after the restore.
 */
@Timeout(180)
@Tag("soak")
class BackupOfRunningApplicationIT {
    private static final String PAYMENTS = "payments";
    private static final String BALANCES = "balances";
    private static final Serde<String> ACCOUNT = Serdes.String();
    private static final Serde<Long> CENTS = Serdes.Long();

    @TempDir
    private Path directory;

    @Test
    void killedBackupLeavesNothingAndACompleteOneIsExact() throws Exception {
        Path data = directory.resolve("data");
        Path target = directory.resolve("backup");
        var isWriting = new AtomicBoolean(true);
        try (Splashdam splashdam = Splashdam.open(data)) {
            splashdam.client().createTopic(PAYMENTS, 4, Map.of());
            splashdam.client().createTopic(BALANCES, 4, Map.of());
            var writer = new Thread(() -> write(splashdam, isWriting));
            writer.start();
            try (KafkaStreams app = start(splashdam, "state")) {
                assertThat(app.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
                killAt(data.resolve("splashdam-snapshot/lock"), target);
                killAt(data.resolve("splashdam-snapshot/snapshot"), target);
                killAt(directory.resolve("backup.incomplete"), target);
                Awaitility.await("the broker deletes the snapshot")
                        .until(() -> !Files.exists(data.resolve("splashdam-snapshot/snapshot")));

                Process backup = backup(target);
                assertThat(backup.waitFor()).isZero();
            } finally {
                isWriting.set(false);
                writer.join();
            }
        }
        Path restored = directory.resolve("restored");
        assertThat(Installation.start(directory, "restore", "--data", restored.toString(), target.toString())
                        .waitFor())
                .isZero();

        try (Splashdam splashdam = Splashdam.open(restored);
                KafkaStreams app = start(splashdam, "new-state")) {
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();

            var paid = new HashMap<String, Long>();
            TopicReader.forEach(
                    splashdam, PAYMENTS, ACCOUNT, CENTS, (account, cents) -> paid.merge(account, cents, Long::sum));
            assertThat(paid).hasSize(20);
            assertThat(TopicReader.latest(splashdam, BALANCES, ACCOUNT, CENTS)).isEqualTo(paid);
        }
    }

    private static void write(Splashdam splashdam, AtomicBoolean isWriting) {
        try (var payments = TopicWriter.of(splashdam, PAYMENTS, ACCOUNT, CENTS)) {
            for (int i = 0; isWriting.get(); i++) {
                payments.write("account-" + i % 20, (long) i % 1000, i);
                if (i % 100 == 0) {
                    payments.flush();
                }
            }
        }
    }

    private KafkaStreams start(Splashdam splashdam, String state) {
        StreamsConfig config = StreamsConfig.of("balances").with("state.dir", directory.resolve(state));
        KafkaStreams app = new KafkaStreams(topology(), config, Embedded.on(splashdam));
        app.start();
        return app;
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(PAYMENTS, Consumed.with(ACCOUNT, CENTS))
                .groupByKey()
                .reduce(Long::sum, Materialized.with(ACCOUNT, CENTS))
                .toStream()
                .to(BALANCES, Produced.with(ACCOUNT, CENTS));
        return builder.build();
    }

    /** Kills a backup as soon as it has created {@code file}. */
    private void killAt(Path file, Path target) throws IOException, InterruptedException {
        Process backup = backup(target);
        Awaitility.await(file.toString())
                .pollInterval(Duration.ofMillis(1))
                .until(() -> Files.exists(file) || !backup.isAlive());
        backup.destroyForcibly().waitFor();
        if (backup.exitValue() != 0) {
            assertThat(target).doesNotExist();
        }
    }

    private Process backup(Path target) throws IOException {
        return Installation.start(
                directory, "backup", "--data", directory.resolve("data").toString(), target.toString());
    }
}
