package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyContext;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.pattern.Pattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Generates an operator with timers, which windows may follow (docs/internals/design/timers.md). The input has any
 * order. Without windows or watermarks, nothing ends it, so the last timers fire only because the wall clock passes.
 * Plain loops give the results.
 */
final class RandomTimers {
    private static final String MARK = "mark";
    private static final long WINDOW_MS = 800;

    private final Pipeline pipeline = new Pipeline();
    private final StreamsBuilder builder = new StreamsBuilder();
    private final Random random;
    private final InputShape shape;
    private final int partitions;
    private final long durationMs;
    private final boolean hasWatermarks;
    private final boolean hasWindows;
    private final boolean regroups;

    /** Multiplies all times. */
    private final int scale;

    RandomTimers(Random random, InputShape shape) {
        this(random, shape, true, 1);
    }

    /** Returns a generator for {@link Deliveries}. Before a freeze, records are so far apart that the wall clock passes none in a pause. */
    static RandomTimers forDeliveries(Random random, Deliveries.Kind kind, long nowMs) {
        var timers = new RandomTimers(
                random, InputShape.ofDeliveries(nowMs), false, kind == Deliveries.Kind.FREEZE ? 100 : 1);
        if (kind == Deliveries.Kind.LATE_BATCH) {
            // As in a pipeline. Otherwise a late order could not know whether its payment has been removed.
            timers.pipeline.followersKeptMs().set(Long.MAX_VALUE);
        }
        return timers;
    }

    private RandomTimers(Random random, InputShape shape, boolean mayHaveWindows, int scale) {
        this.scale = scale;
        this.random = random;
        this.shape = shape;
        this.partitions = 1 + random.nextInt(4);
        this.durationMs = scale * 100L << random.nextInt(5);
        this.hasWatermarks = random.nextInt(5) == 0 && mayHaveWindows;
        this.hasWindows = random.nextBoolean() && mayHaveWindows;
        this.regroups = random.nextBoolean();
    }

    Scenario scenario() {
        int kind = random.nextInt(3);
        Timed timed = Timed.as("timers").withGrace(Duration.ofMillis(300L * random.nextInt(2)));
        Duration duration = Duration.ofMillis(durationMs);
        KStream<String, String> results = switch (kind) {
            case 0 -> input("in").silentFor(duration, timed);
            case 1 -> input("in").notFollowedBy(input("followers"), duration, timed);
            default -> input("in").process(Long.class, String.class, this::count, RandomTimers::emitCount, timed);
        };
        write(results.filter((key, value) -> !key.startsWith(MARK)));
        pipeline.description()
                .add("%s, %d ms, grace %d ms, watermarks %b, windows %b, regroups %b, %s"
                        .formatted(
                                List.of("silentFor", "notFollowedBy", "process").get(kind),
                                durationMs,
                                timed.graceMs(),
                                hasWatermarks,
                                hasWindows,
                                regroups,
                                shape));

        boolean isLive = random.nextBoolean();
        List<SourceRecord> input = new ArrayList<>(RandomInput.of(pipeline, random, isLive, 0, shape.epochMs()));
        if (scale > 1) {
            input.replaceAll(this::scaled);
        }
        List<Message> records = grouped("in", input);
        List<Message> fired = switch (kind) {
            case 0 -> silences(records);
            case 1 -> unfollowed(records, grouped("followers", input));
            default -> counts(records);
        };
        return scenario(input, isLive, fired);
    }

    /** Records with equal times have no order across partitions, so the value of a record depends only on its time. */
    Scenario scenarioWithPattern() {
        Pattern<String> pattern = RandomPatterns.of(random).pattern(2 * durationMs);
        boolean withIncomplete = random.nextBoolean();
        Timed timed = Timed.as("timers").withGrace(Duration.ofMillis(300L * random.nextInt(2)));
        write(PatternDriver.texts(group(stream("in")).match(pattern, timed), withIncomplete)
                .filter((key, value) -> !key.startsWith(MARK)));
        pipeline.description()
                .add("%s, incomplete %b, grace %d ms, watermarks %b, windows %b, regroups %b, %s"
                        .formatted(
                                pattern, withIncomplete, timed.graceMs(), hasWatermarks, hasWindows, regroups, shape));

        boolean isLive = random.nextBoolean();
        List<SourceRecord> input = new ArrayList<>(RandomInput.of(pipeline, random, isLive, 0, shape.epochMs()));
        input.replaceAll(record -> withEvent(scale > 1 ? scaled(record) : record));
        return scenario(input, isLive, matches(pattern, withIncomplete, input));
    }

    private SourceRecord withEvent(SourceRecord record) {
        long timeMs = record.message().timestampMs();
        long sinceEpochMs = timeMs - shape.epochMs();
        String event = RandomPatterns.event(new Random(new SplittableRandom(sinceEpochMs).nextLong()), sinceEpochMs);
        return new SourceRecord(
                record.partition(), timeMs, Message.of(timeMs, record.message().keyText(), event));
    }

    private Scenario scenario(List<SourceRecord> input, boolean isLive, List<Message> fired) {
        if (hasWindows || hasWatermarks) {
            addEnds(input);
        }
        input.sort(pipeline.orderOfPositions());
        pipeline.inputWaitMs().set(shape.waitMs(isLive));
        Stream<String> expected = hasWindows ? PlainLoops.windows(fired, WINDOW_MS, WINDOW_MS) : Results.records(fired);
        return new Scenario(
                pipeline,
                shape.arrange(input, pipeline, random),
                isLive,
                false,
                new Results(Map.of("results", expected.sorted().toList())));
    }

    private SourceRecord scaled(SourceRecord record) {
        Message message = record.message();
        long timeMs = shape.epochMs() + scale * (message.timestampMs() - shape.epochMs());
        return new SourceRecord(record.partition(), timeMs, Message.of(timeMs, message.keyText(), message.valueText()));
    }

    /** Returns a key of a partition that has no results. */
    static String markOf(int partition, Pipeline pipeline) {
        return RandomHolds.keyOf(MARK, partition, pipeline.partitionCount("in"));
    }

    /** Records with equal times have no order across partitions, so no value may tell them apart. */
    private KGroupedStream<String, String> input(String topic) {
        return group(stream(topic).mapValues(value -> "v"));
    }

    private KStream<String, String> stream(String topic) {
        pipeline.inputs().put(topic, Pipeline.Kind.STREAM);
        pipeline.partitions().put(topic, partitions);
        Consumed<String, String> plain = Consumed.with(Serdes.String(), Serdes.String());
        return builder.stream(
                topic, hasWatermarks ? plain.withWatermarks(Watermarks.outOfOrderness(Duration.ZERO)) : plain);
    }

    private KGroupedStream<String, String> group(KStream<String, String> stream) {
        return regroups ? stream.groupBy((key, value) -> groupOf(key)) : stream.groupByKey();
    }

    String groupOf(String key) {
        return regroups && !key.startsWith(MARK) ? "group" + Values.hash(key, 0, 3) : key;
    }

    private void write(KStream<String, String> results) {
        if (hasWindows) {
            results.groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(WINDOW_MS)))
                    .emitStrategy(EmitStrategy.onWindowClose())
                    .count()
                    .toStream((key, count) -> Values.window(key))
                    .mapValues(Values::text)
                    .to("results");
        } else {
            results.to("results");
        }
        pipeline.outputs().put("results", hasWindows ? Pipeline.Kind.FINAL : Pipeline.Kind.STREAM);
        pipeline.partitions().put("results", 1);
        pipeline.applications()
                .put("app", builder.build().unwrap(ProcessorTopology.class).immutableCopy());
    }

    private void addEnds(List<SourceRecord> input) {
        long timeMs = shape.epochMs() + InputShape.SPAN_MS;
        for (String topic : pipeline.inputs().keySet()) {
            for (int number = 0; number < partitions; number++) {
                Message mark = Message.of(timeMs, markOf(number, pipeline), MARK);
                input.add(new SourceRecord(new TopicPartition(topic, number), timeMs, mark));
            }
        }
    }

    /** Counts the records of a key for one duration from the first of them. */
    private void count(String value, KeyContext<String, Long, String> key) {
        if (key.state() == null) {
            key.setTimer("end", key.eventTime().plusMillis(durationMs));
        }
        key.setState(key.state() == null ? 1 : key.state() + 1);
    }

    private static void emitCount(String timer, KeyContext<String, Long, String> key) {
        key.emit(String.valueOf(key.state()));
        key.setState(null);
    }

    // ---------------------------------------------------------------- the model

    private List<Message> grouped(String topic, List<SourceRecord> input) {
        return RandomHolds.recordsOf(topic, input).stream()
                .map(each -> Message.of(each.timestampMs(), groupOf(each.keyText()), "v"))
                .sorted(Comparator.comparingLong(Message::timestampMs))
                .toList();
    }

    private List<Message> matches(Pattern<String> pattern, boolean withIncomplete, List<SourceRecord> input) {
        List<Message> results = new ArrayList<>();
        RandomHolds.recordsOf("in", input).stream()
                .sorted(Comparator.comparingLong(Message::timestampMs))
                .collect(Collectors.groupingBy(
                        each -> groupOf(each.keyText()),
                        Collectors.mapping(
                                each -> new PatternModel.Timed(each.timestampMs(), each.valueText()),
                                Collectors.toList())))
                .forEach((key, events) -> PatternModel.results(pattern, events).stream()
                        .filter(result -> withIncomplete || !result.value().startsWith(PatternModel.INCOMPLETE))
                        .forEach(result -> results.add(Message.of(result.timeMs(), key, result.value()))));
        return results;
    }

    private List<Message> silences(List<Message> records) {
        List<Message> results = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            results.addAll(unfollowed(List.of(records.get(i)), records.subList(i + 1, records.size())));
        }
        return results;
    }

    private List<Message> unfollowed(List<Message> records, List<Message> followers) {
        return records.stream()
                .filter(record -> followers.stream()
                        .noneMatch(follower -> follower.keyText().equals(record.keyText())
                                && follower.timestampMs() >= record.timestampMs()
                                && follower.timestampMs() <= record.timestampMs() + durationMs))
                .map(record -> Message.of(record.timestampMs() + durationMs, record.keyText(), "v"))
                .toList();
    }

    private List<Message> counts(List<Message> records) {
        List<Message> results = new ArrayList<>();
        records.stream().collect(Collectors.groupingBy(Message::keyText)).forEach((key, ofKey) -> {
            for (int first = 0; first < ofKey.size(); ) {
                long endMs = ofKey.get(first).timestampMs() + durationMs;
                int count = (int) ofKey.stream()
                        .skip(first)
                        .filter(each -> each.timestampMs() <= endMs)
                        .count();
                results.add(Message.of(endMs, key, String.valueOf(count)));
                first += count;
            }
        });
        return results;
    }
}
