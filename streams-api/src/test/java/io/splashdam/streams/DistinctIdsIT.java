package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Passes up to 50 million distinct ids of one period through {@code deduplicate}, in a process with a heap of 256 MB. */
@Tag("scaled")
@Timeout(3_600)
class DistinctIdsIT {
    private static final int IDS_PER_RECORD = 1_000;

    @TempDir
    Path temp;

    @Test
    void allIdsAreRememberedAlsoAfterARestart() throws Exception {
        int records = Soak.size(50_000, 100);
        assertThat(run(records, 1)).isEqualTo((long) records * IDS_PER_RECORD);
        // Repeats each hundredth record, and adds a new one.
        assertThat(run(records + 1, 100)).isEqualTo((records + 1L) * IDS_PER_RECORD);
    }

    private long run(int blocks, int step) throws Exception {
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
                        String.valueOf(blocks),
                        String.valueOf(step))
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
                if (splashdam.client().partitionCount("blocks") < 0) {
                    splashdam.client().createTopic("blocks", 1, Map.of());
                    splashdam.client().createTopic("count", 1, Map.of());
                }
                try (var writer = TopicWriter.of(splashdam, "blocks", Serdes.String(), Serdes.Long())) {
                    for (long block = 0; block < Long.parseLong(args[1]); block += Long.parseLong(args[2])) {
                        writer.write("all", block, 1_000_000_000_000L);
                    }
                }
                try (var app = new KafkaStreams(topology(), StreamsConfig.of("ids"), Embedded.on(splashdam))) {
                    app.start();
                    assertThat(app.awaitCaughtUp(Duration.ofHours(1))).isTrue();
                }
                Long count = TopicReader.latest(splashdam, "count", Serdes.String(), Serdes.Long())
                        .get("all");
                Files.writeString(directory.resolve("count"), String.valueOf(count));
            }
        }

        private static Topology topology() {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("blocks", Consumed.with(Serdes.String(), Serdes.Long()))
                    .flatMapValues(block -> LongStream.range(block * IDS_PER_RECORD, (block + 1) * IDS_PER_RECORD)
                            .boxed()
                            .toList())
                    .deduplicate((key, id) -> id, Duration.ofDays(1), Held.with(Serdes.String(), Serdes.Long()))
                    .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                    .count()
                    .toStream()
                    .to("count", Produced.with(Serdes.String(), Serdes.Long()));
            return builder.build();
        }
    }
}
