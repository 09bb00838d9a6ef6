package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Timed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Keeps up to a million pending timers across a restart, and lets one record fire them all, in a process with a heap of 256 MB. */
@Tag("scaled")
@Timeout(1_200)
class ManyTimersIT {
    private static final long START_MS = 1_000_000_000_000L;
    private static final Duration SILENCE = Duration.ofDays(1);

    @TempDir
    Path temp;

    @Test
    void eachTimerFiresOnce() throws Exception {
        int keys = Soak.size(1_000_000, 20_000);

        assertThat(run(keys, START_MS)).isZero();
        assertThat(run(1, START_MS + 2 * SILENCE.toMillis())).isEqualTo(keys);
    }

    /** Writes so many keys from a time on, and returns the number of all alerts. */
    private long run(int keys, long fromMs) throws Exception {
        Path output = temp.resolve("output");
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=" + (Soak.isOn() ? 4 : 1),
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        temp.toString(),
                        String.valueOf(keys),
                        String.valueOf(fromMs))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int exitCode = process.waitFor();
            assertThat(exitCode).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
        return Long.parseLong(Files.readString(temp.resolve("count")));
    }

    static final class Program {
        public static void main(String[] args) throws Exception {
            Path directory = Path.of(args[0]);
            try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
                if (splashdam.client().partitionCount("beats") < 0) {
                    splashdam.client().createTopic("beats", 1, Map.of("retention.ms", "-1"));
                    splashdam.client().createTopic("silent", 1, Map.of("retention.ms", "-1"));
                }
                try (var writer = TopicWriter.of(splashdam, "beats", Serdes.String(), Serdes.String())) {
                    for (int key = 0; key < Integer.parseInt(args[1]); key++) {
                        writer.write("device-" + key, "alive", Long.parseLong(args[2]) + key);
                    }
                }
                try (var app = new KafkaStreams(topology(), StreamsConfig.of("watch"), Embedded.on(splashdam))) {
                    app.start();
                    assertThat(app.awaitCaughtUp(Duration.ofMinutes(15))).isTrue();
                }
                long alerts = 0;
                try (var reader = TopicReader.of(splashdam, "silent", Serdes.String(), Serdes.String())) {
                    while (!reader.isAtEnd()) {
                        alerts += reader.poll(Duration.ZERO).size();
                    }
                }
                Files.writeString(directory.resolve("count"), String.valueOf(alerts));
            }
        }

        private static Topology topology() {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("beats", Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .silentFor(SILENCE, Timed.as("silence"))
                    .to("silent");
            return builder.build();
        }
    }
}
