package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Has the files, topics and checks for tests of the start of a pipeline. */
@Timeout(120)
abstract class SnapshotFixture {
    static final int ORDERS = 10_000;

    @TempDir
    Path directory;

    record Event(Instant at) {}

    static void write(Splashdam log, String topic, int step) {
        write(log, topic, 0, step);
    }

    static void write(Splashdam log, String topic, int first, int step) {
        Broker.of(log).client().createTopicIfAbsent(topic, 1, Map.of("retention.ms", "-1"));
        try (var writer = TopicWriter.of(log, topic, Serdes.String(), Serdes.String())) {
            for (int id = first; id < first + ORDERS; id += step) {
                String event = "{\"at\":\"" + Instant.ofEpochSecond(id) + "\"}" + " ".repeat(1_000);
                var _ = writer.write(String.valueOf(id), event, id * 1_000L);
            }
        }
    }

    void expectMatches(int count, PipelineBuilder definition) throws Exception {
        expectMatches(count, definition, false);
    }

    void expectMatches(int count, PipelineBuilder definition, boolean isEnding) throws Exception {
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            if (isEnding) {
                pipeline.run(new RunOptions().closeWindows());
            } else {
                pipeline.serve();
                assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            }

            assertThat(pipeline.app("match").droppedRecords()).isEmpty();
            assertThat(pipeline.summary().application("match").written()).isEqualTo(count);
        }
    }

    static void match(StreamsBuilder builder) {
        match(builder, Consumed.of(Event.class).withEventTime(Event::at));
    }

    static void match(StreamsBuilder builder, Consumed<String, Event> events) {
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        builder.withTypes(Event.class).stream("orders", events)
                .join(builder.stream("refunds", events), (order, refund) -> refund, window)
                .to("matches");
    }

    /** Returns a source that commits its first records in a snapshot, and continues that snapshot only when it may end. */
    static SourceConnector unfinished(SourceConnector connector, AtomicBoolean mayEnd) {
        return context -> {
            Source source = connector.open(context);
            return new Source() {
                private boolean hasPolled;

                @Override
                public boolean poll(SourceOutput output, long maxBytes) throws IOException {
                    if (mayEnd.get()) {
                        return source.poll(output, maxBytes);
                    }
                    if (!hasPolled) {
                        source.poll(output, maxBytes);
                    }
                    hasPolled = true;
                    return true;
                }

                @Override
                public void close() throws IOException {
                    source.close();
                }
            };
        };
    }

    static void awaitCopied(Pipeline pipeline, String source) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> pipeline.status(source).records() > 0);
    }

    static void append(Path file, int first, int step) throws IOException {
        var lines = new StringBuilder();
        for (int id = first; id < first + ORDERS; id += step) {
            lines.append(id + "," + Instant.ofEpochSecond(id) + "," + "x".repeat(200) + "\n");
        }
        Files.writeString(file, lines, StandardOpenOption.APPEND);
    }

    /** Each day has the ids of the day before, and ten more. */
    static void appendDay(Path file, int day) throws IOException {
        Instant at = Instant.parse("2020-01-01T00:00:00Z").plus(Duration.ofDays(day));
        Files.write(
                file, IntStream.range(0, 10 * day).mapToObj(id -> id + "," + at).toList(), StandardOpenOption.APPEND);
    }

    /** Lets the next run replay the log. */
    void recalculate(PipelineBuilder definition) throws Exception {
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.recalculate(new RecalculateOptions().all());
        }
    }
}
