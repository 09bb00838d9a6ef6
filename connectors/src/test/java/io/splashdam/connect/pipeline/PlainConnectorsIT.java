package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs connectors that implement only the required methods. */
class PlainConnectorsIT {
    record Event(Instant at) {}

    @TempDir
    Path temp;

    private final List<String> written = new CopyOnWriteArrayList<>();
    private final SinkConnector collecting = context ->
            (records, nextOffsets) -> records.forEach(record -> written.add(new String(record.value(), UTF_8)));

    private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();

    private final SinkConnector storing = context -> new Sink() {
        @Override
        public Optional<Map<TopicPartition, Long>> positions() {
            return Optional.of(positions);
        }

        @Override
        public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) {
            records.forEach(record -> written.add(new String(record.value(), UTF_8)));
            positions.putAll(nextOffsets);
        }
    };

    /** Passes on one value in each poll, and sets its offset also if it has none. */
    private static class Values implements Source {
        private final List<String> values;
        private int next;

        Values(SourceConnector.Context context, List<String> values) {
            this.values = values;
            this.next = Integer.parseInt(context.offsets().getOrDefault("values", "0"));
        }

        @Override
        public boolean poll(SourceOutput output, long maxBytes) {
            if (next < values.size()) {
                output.add(
                        "values",
                        SourceRecord.of(
                                "key".getBytes(UTF_8), values.get(next++).getBytes(UTF_8)));
            }
            output.setOffset("values", String.valueOf(next));
            return next < values.size();
        }
    }

    private PipelineBuilder pipeline() {
        return Pipeline.builder("plain").set("state.dir", temp);
    }

    @Test
    void unsortedExistingDataIsNotLate() throws Exception {
        List<String> days = List.of("03", "01", "03", "02", "01").stream()
                .map("{\"at\":\"2020-01-%sT12:00:00Z\"}"::formatted)
                .toList();
        List<Long> counts = new CopyOnWriteArrayList<>();
        PipelineBuilder definition = pipeline()
                .source("events", context -> new Values(context, days))
                .set("source.events.commit.max.bytes", 1)
                .application(
                        "days",
                        builder -> builder.withTypes(Event.class).stream(
                                        "events", Consumed.of(Event.class).withEventTime(Event::at))
                                .groupByKey()
                                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .count()
                                .toStream()
                                .foreach((day, count) -> counts.add(count)));
        try (var log = Splashdam.inMemory();
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.run(new RunOptions().closeWindows());
        }

        assertThat(counts).containsExactly(2L, 1L, 2L);
    }

    @Test
    void anIdleSourceThatRepeatsItsOffsetWritesNothing() throws Exception {
        var polls = new AtomicInteger();
        PipelineBuilder definition = pipeline()
                .source("in", context -> new Values(context, List.of("a")) {
                    @Override
                    public boolean poll(SourceOutput output, long maxBytes) {
                        polls.incrementAndGet();
                        return super.poll(output, maxBytes);
                    }
                })
                .set("source.in.poll.interval.ms", 1)
                .sink("in", collecting);
        try (var log = Splashdam.inMemory();
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            await().until(() -> written.size() == 1);
            LogClient client = Embedded.on(log).unwrap(LogClient.class);
            var records = new TopicPartition(new PipelineRecords(client, "plain").topic(), 0);
            int before = polls.get();
            long end = client.endOffset(records);

            await().until(() -> polls.get() > before + 200);

            assertThat(client.endOffset(records)).isLessThan(end + 20);
        }
    }

    @Test
    void aRunCopiesWhatATopicOfAnotherClusterHas() throws Exception {
        try (var there = Splashdam.inMemory();
                var here = Splashdam.inMemory()) {
            try (var writer = pipeline()
                    .source("in", context -> new Values(context, List.of("a", "b")))
                    .build(Embedded.on(there))) {
                writer.run();
            }
            try (var copy = pipeline()
                    .source("copy", new TopicSource(() -> Embedded.on(there), "in"))
                    .sink("copy", collecting)
                    .build(Embedded.on(here))) {
                copy.run();
            }
        }

        assertThat(written).containsExactly("a", "b");
    }

    @Test
    void aSinkRefusesThePositionsOfAnotherLog() throws Exception {
        runWithNewLog(List.of("a", "b"));

        assertThatThrownBy(() -> runWithNewLog(List.of("c", "d", "e")))
                .isInstanceOfSatisfying(
                        PipelineException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(PipelineException.Reason.CONFLICT))
                .hasMessageContaining("delete the offsets in the target");
        positions.clear();
        runWithNewLog(List.of("c", "d", "e"));

        assertThat(written).containsExactly("a", "b", "c", "d", "e");
    }

    private void runWithNewLog(List<String> values) throws Exception {
        try (var log = Splashdam.inMemory();
                var pipeline = pipeline()
                        .source("in", context -> new Values(context, values))
                        .sink("in", storing)
                        .build(Embedded.on(log))) {
            pipeline.run();
        }
    }

    @Test
    void aSinkWithPositionsFollowsRecalculations() throws Exception {
        try (var log = Splashdam.inMemory()) {
            try (var first = keeping("[abc]", List.of("a", "b", "c"), storing).build(Embedded.on(log))) {
                first.run();
            }
            PipelineBuilder changed =
                    keeping("[cd]", List.of("a", "b", "c", "d"), storing).recalculateOnChange();
            try (var second = changed.build(Embedded.on(log))) {
                second.run();
            }
            assertThat(written).containsExactly("a", "b", "c", "d");

            // The first call sends the skipped result, and the second one recalculates too.
            for (String pattern : List.of("[cd]", "[a-d]")) {
                try (var again =
                        keeping(pattern, List.of("a", "b", "c", "d"), storing).build(Embedded.on(log))) {
                    again.recalculate(new RecalculateOptions().resend("out-sink"));
                    again.run();
                }
            }
        }

        assertThat(written).containsExactly("a", "b", "c", "d", "c", "a", "b", "c", "d");
    }

    private PipelineBuilder keeping(String pattern, List<String> values, SinkConnector sink) {
        return pipeline()
                .source("in", context -> new Values(context, values))
                .application(
                        "filter",
                        builder -> builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                                .filter((key, value) -> value.matches(pattern))
                                .to("out"))
                .set("code.version", pattern)
                .sink("out", sink);
    }

    @Test
    void aLambdaHasTheSameFingerprintInEachProcess() {
        assertThat(collecting.fingerprint()).isEqualTo("PlainConnectorsIT");
    }
}
