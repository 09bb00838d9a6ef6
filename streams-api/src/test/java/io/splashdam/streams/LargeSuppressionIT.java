package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.Suppressed.BufferConfig;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The buffer of {@code suppress} may be larger than the heap (docs/internals/design/operators.md). */
class LargeSuppressionIT {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    Path temp;

    @Test
    void shuffledWindowsAreReleasedInOrderAfterARestart() throws Exception {
        ShuffledWindows.run(temp, 40_000);
    }

    @Test
    @Tag("soak")
    void aSmallHeapHoldsAMillionShuffledWindows() throws Exception {
        int records = Integer.getInteger("suppress.records", 1_000_000);
        Process process = new ProcessBuilder(JavaCommand.of(
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=4",
                        "-Dlogback.configurationFile=logback-test.xml",
                        ShuffledWindows.class,
                        temp,
                        records))
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void boundedBufferDoesNotFailWhileAnEarlierOperatorHoldsTime() throws Exception {
        try (Rig rig = new Rig(temp)) {
            // The first record stays in the first buffer, and the others pass it.
            rig.lines.writeByKey("in", "held", "", 0);
            for (int i = 1; i <= 20; i++) {
                rig.lines.writeByKey("in", "k" + i, "", i * 1_000L);
            }
            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
                var in = builder.<String, String>stream("in");
                in.filter((key, value) -> key.equals("held"))
                        .toTable()
                        .suppress(Suppressed.untilTimeLimit(Duration.ofHours(1), BufferConfig.unbounded()))
                        .toStream()
                        .merge(in.filter((key, value) -> !key.equals("held")))
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(SECOND))
                        .count()
                        .suppress(Suppressed.untilWindowCloses(
                                BufferConfig.maxRecords(3).shutDownWhenFull()))
                        .toStream((window, count) -> window.key())
                        .mapValues(count -> Long.toString(count))
                        .to("out");
            });
            catchUp(app);
            assertThat(rig.lines.values("out")).isEmpty();

            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();

            assertThat(rig.lines.values("out")).hasSize(21);
        }
    }

    /** Holds a window for each record, restores them from the changelog, and checks their release. */
    static final class ShuffledWindows {
        private static final int KEYS = 10;
        private static final long PRIME = 1_000_000_007;
        private static final Duration TIMEOUT = Duration.ofMinutes(20);

        private ShuffledWindows() {}

        /** The arguments are a directory and the number of records. */
        public static void main(String[] arguments) throws Exception {
            run(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
        }

        static void run(Path directory, int records) throws Exception {
            AtomicLong released = new AtomicLong();
            Topology topology = topology(released);
            try (var log = Splashdam.open(directory.resolve("data"))) {
                log.client().createTopic("in", 1, Map.of("retention.ms", "-1"));
                try (var writer = TopicWriter.of(log, "in", Serdes.String(), Serdes.Long())) {
                    for (long i = 0; i < records; i++) {
                        long number = i * PRIME % records;
                        var _ = writer.write("k" + number % KEYS, number / KEYS);
                    }
                }
                try (var app = start(topology, log, directory.resolve("first"))) {
                    assertThat(app.awaitCaughtUp(TIMEOUT)).isTrue();
                }
                assertThat(released).hasValue(0);
                try (var app = start(topology, log, directory.resolve("second"))) {
                    assertThat(app.endInput(TIMEOUT)).isTrue();
                }
            }
            assertThat(released).hasValue(records);
        }

        private static KafkaStreams start(Topology topology, Splashdam log, Path state) {
            var config = StreamsConfig.of("app").with("state.dir", state).with("backfill", true);
            var app = new KafkaStreams(topology, config, Embedded.on(log));
            app.start();
            return app;
        }

        private static Topology topology(AtomicLong released) {
            var builder = new StreamsBuilder();
            builder.stream("in", Consumed.with(Serdes.String(), Serdes.Long()).withEventTime(Instant::ofEpochSecond))
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(SECOND))
                    .count()
                    // Sorted input would fit into this buffer.
                    .suppress(Suppressed.untilWindowCloses(
                            BufferConfig.maxRecords(2 * KEYS).shutDownWhenFull()))
                    .toStream()
                    .foreach((window, count) -> check(window, count, released.getAndIncrement()));
            return builder.build();
        }

        private static void check(Windowed<String> window, long count, long number) {
            assertThat(window.key()).isEqualTo("k" + number % KEYS);
            assertThat(window.window().start()).isEqualTo(number / KEYS * 1_000);
            assertThat(count).isEqualTo(1);
        }
    }
}
