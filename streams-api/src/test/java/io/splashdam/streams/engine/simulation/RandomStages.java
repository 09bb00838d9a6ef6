package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Generates chains of operators that hold time (docs/internals/order.md#holds). Only the first one has a grace period for the
 * disorder of the input, and no record at the end closes the later ones. {@link PlainLoops} give the results.
 */
final class RandomStages {
    static final String IDLE = "all partitions but one become idle";

    /** The value of the records that start and end the time of the first operator. Their results are removed. */
    private static final String MARK = "mark";

    private static final String LATE = "late";

    private final Pipeline pipeline = new Pipeline();
    private final Random random;
    private final OpenCalls calls;
    private final InputShape shape;
    private final int partitions;
    private final int disorderMs;
    private final boolean hasWatermarks;
    private StreamsBuilder builder = new StreamsBuilder();
    private KStream<String, String> stream;
    private Function<List<SourceRecord>, List<Message>> loop;

    RandomStages(Random random, OpenCalls calls, InputShape shape) {
        this.shape = shape;
        this.random = random;
        this.calls = calls;
        this.partitions = 1 + random.nextInt(4);
        this.disorderMs = 500 * random.nextInt(2);
        this.hasWatermarks = random.nextInt(3) == 0;
    }

    Scenario scenario() {
        // With stream time, the other partitions may just stop.
        int ending = hasWatermarks || random.nextInt(5) > 0 ? partitions : 1;
        describe("disorder " + disorderMs + (hasWatermarks ? ", watermarks" : ""));
        describe(ending < partitions ? IDLE : "all partitions end");
        stream = input("in");
        loop = input -> RandomHolds.recordsOf("in", input);
        hold(Duration.ofMillis(hasWatermarks ? 0 : disorderMs), true);
        stream = stream.filter((key, value) -> !key.startsWith(MARK));
        for (int left = random.nextInt(3); left >= 0; left--) {
            connect();
            Duration grace = Duration.ofMillis(List.of(0, 1, 300).get(random.nextInt(3)));
            if (left > 0) {
                hold(grace, false);
            } else {
                window(grace);
            }
        }
        stream.to("results");
        for (String topic : List.of("results", LATE)) {
            pipeline.outputs().put(topic, Pipeline.Kind.STREAM);
            pipeline.partitions().put(topic, 1);
        }
        finishApplication();

        boolean isLive = random.nextBoolean();
        List<SourceRecord> input =
                new ArrayList<>(RandomInput.of(pipeline, random, isLive, disorderMs, shape.epochMs()));
        List<String> expected = Results.records(loop.apply(input)).sorted().toList();
        mark(input, shape.epochMs() + 1_000, disorderMs > 0 ? partitions : 0);
        mark(input, shape.epochMs() + InputShape.SPAN_MS, ending);
        input.sort(pipeline.orderOfPositions());
        pipeline.inputWaitMs().set(shape.waitMs(isLive));
        describe(shape.toString());
        return new Scenario(
                pipeline,
                shape.arrange(input, pipeline, random),
                isLive,
                false,
                new Results(Map.of(LATE, List.of(), "results", expected)));
    }

    private void mark(List<SourceRecord> input, long timeMs, int count) {
        for (String topic : pipeline.inputs().keySet()) {
            for (int number = 0; number < count; number++) {
                Message mark = Message.of(timeMs, RandomHolds.keyOf(MARK, number, partitions), MARK);
                input.add(new SourceRecord(new TopicPartition(topic, number), timeMs, mark));
            }
        }
    }

    private KStream<String, String> input(String topic) {
        pipeline.inputs().put(topic, Pipeline.Kind.STREAM);
        return read(topic, hasWatermarks);
    }

    private KStream<String, String> read(String topic, boolean withWatermarks) {
        pipeline.partitions().put(topic, partitions);
        Consumed<String, String> plain = Consumed.with(Serdes.String(), Serdes.String());
        Watermarks watermarks = Watermarks.outOfOrderness(Duration.ofMillis(disorderMs));
        return builder.stream(topic, withWatermarks ? plain.withWatermarks(watermarks) : plain);
    }

    private void connect() {
        if (random.nextBoolean()) {
            describe("one key");
            stream = stream.selectKey((key, value) -> "all");
            map(each -> Message.of(each.timestampMs(), "all", each.valueText()));
        }
        int choice = random.nextInt(6);
        if (choice < 2) {
            String topic = "own" + pipeline.partitions().size();
            boolean withWatermarks = hasWatermarks && random.nextBoolean();
            describe("through " + topic + (withWatermarks ? " with watermarks" : ""));
            stream.to(topic);
            if (choice == 0) {
                finishApplication();
            }
            stream = read(topic, withWatermarks);
        } else if (choice == 2) {
            describe("mapAsync");
            stream = stream.mapAsync(calls, OpenCalls.withRetries(Async.unordered()));
            map(each -> Message.of(each.timestampMs(), each.keyText(), OpenCalls.resultOf(each.valueText())));
        } else if (choice == 3 && disorderMs == 0 && !hasWatermarks) {
            String topic = "merged" + pipeline.partitions().size();
            describe("merge " + topic);
            stream = stream.repartition().merge(input(topic).filter((key, value) -> !value.equals(MARK)));
            var before = loop;
            loop = input -> Stream.concat(before.apply(input).stream(), RandomHolds.recordsOf(topic, input).stream())
                    .toList();
        }
    }

    private void hold(Duration grace, boolean isFirst) {
        String topic = "other" + pipeline.partitions().size();
        int choice = random.nextInt(4);
        if (choice == 0 && (isFirst || disorderMs == 0)) {
            describe("outerJoin " + topic + ", grace " + grace);
            JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(400), grace);
            stream = stream.outerJoin(
                    input(topic).filter((key, value) -> !value.equals(MARK)), Values::combine, windows);
            var before = loop;
            loop = input -> PlainLoops.join(before.apply(input), RandomHolds.recordsOf(topic, input), 400, true);
        } else if (choice == 1) {
            describe("leftJoin with the empty table " + topic);
            pipeline.partitions().put(topic, partitions);
            var versions = Stores.persistentVersionedKeyValueStore(topic, Duration.ofHours(1));
            stream = stream.leftJoin(
                    builder.table(topic, Materialized.<String, String>as(versions)),
                    (value, row) -> value,
                    Joined.<String, String, String>as(topic + "-join").withGracePeriod(grace.plusMillis(200)));
        } else {
            window(grace);
        }
    }

    private void window(Duration grace) {
        long sizeMs = 400L << random.nextInt(3);
        Duration size = Duration.ofMillis(sizeMs);
        String kind = List.of("tumbling", "hopping", "sliding", "session").get(random.nextInt(4));
        boolean isSuppressed = random.nextBoolean();
        EmitStrategy emit = isSuppressed ? EmitStrategy.onWindowUpdate() : EmitStrategy.onWindowClose();
        describe(kind + " " + size + ", grace " + grace + (isSuppressed ? ", suppress" : ", on close"));
        KGroupedStream<String, String> grouped = stream.groupByKey();
        KTable<Windowed<String>, Long> counts;
        Function<List<Message>, Stream<String>> windows;
        if (kind.equals("session")) {
            counts = grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(size, grace))
                    .withLateRecords(LATE)
                    .emitStrategy(emit)
                    .count();
            windows = all -> PlainLoops.sessions(all, sizeMs);
        } else {
            Duration advance = size.dividedBy(kind.equals("hopping") ? 2 : 1);
            counts = (kind.equals("sliding")
                            ? grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(size, grace))
                            : grouped.windowedBy(
                                    TimeWindows.ofSizeAndGrace(size, grace).advanceBy(advance)))
                    .withLateRecords(LATE)
                    .emitStrategy(emit)
                    .count();
            windows = all -> kind.equals("sliding")
                    ? PlainLoops.slidingWindows(all, sizeMs)
                    : PlainLoops.windows(all, sizeMs, advance.toMillis());
        }
        stream = (isSuppressed
                        ? counts.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        : counts)
                .toStream()
                .map((key, count) -> KeyValue.pair(key.key(), Values.window(key) + "=" + count));
        loop = loop.andThen(all -> windows.apply(all)
                .map(line -> PlainLoops.finalResult(line, all, kind.startsWith("s")))
                .toList());
    }

    private void map(UnaryOperator<Message> step) {
        loop = loop.andThen(all -> all.stream().map(step).toList());
    }

    private void finishApplication() {
        String id = "app" + (pipeline.applications().size() + 1);
        describe("end of " + id);
        pipeline.applications()
                .put(id, builder.build().unwrap(ProcessorTopology.class).immutableCopy());
        builder = new StreamsBuilder();
    }

    private void describe(String line) {
        pipeline.description().add(line);
    }
}
