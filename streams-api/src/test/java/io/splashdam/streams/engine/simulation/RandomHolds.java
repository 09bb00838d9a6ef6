package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;

/**
 * Generates pipelines with watermarks, delays, retries and outer joins before a window, a join or a processor. These
 * change the order, so the {@link Reference} does not apply. Instead, the bound of the watermarks or the grace period
 * covers the disorder of the input. No record may then be late, and {@link PlainLoops} give the results.
 */
final class RandomHolds {
    private static final String RESULTS = "results";
    private static final String LATE = "late";
    private static final long EXTRACTED_AGE_MS = 50_000;

    /** The value of the last record of each partition, whose watermark closes all windows. */
    private static final String END = "end";

    private final Pipeline pipeline = new Pipeline();
    private final Random random;
    private final OpenCalls calls;
    private final InstantSource clock;
    private final InputShape shape;
    private final int partitions;
    private final int disorderMs;
    private final boolean isLive;
    private final boolean switchesToArrival;
    private final boolean hasWatermarks;
    private StreamsBuilder builder = new StreamsBuilder();
    private boolean hasHolds;
    private boolean hasOwnTopics;
    private boolean mayJoinTables;

    /** The tables of the current application. */
    private final Map<TableKind, KTable<String, String>> tables = new EnumMap<>(TableKind.class);

    private enum TableKind {
        PLAIN,
        TIME_TO_LIVE,
        VERSIONED
    }

    /** A stream, and how a plain loop computes its records from the input. */
    private record Chain(KStream<String, String> stream, Function<List<SourceRecord>, List<Message>> records) {
        Chain with(KStream<String, String> next) {
            return new Chain(next, records);
        }

        Chain with(KStream<String, String> next, UnaryOperator<Stream<Message>> step) {
            return new Chain(
                    next, records.andThen(all -> step.apply(all.stream()).toList()));
        }
    }

    private RandomHolds(Random random, OpenCalls calls, InstantSource clock, InputShape shape) {
        this.shape = shape;
        this.random = random;
        this.calls = calls;
        this.clock = clock;
        this.partitions = 1 + random.nextInt(5);
        this.disorderMs = 500 * random.nextInt(3);
        this.isLive = random.nextBoolean();
        this.switchesToArrival = random.nextInt(8) == 0 && shape.isSorted();
        this.hasWatermarks = !switchesToArrival && random.nextBoolean();
    }

    static Scenario scenario(Random random, OpenCalls calls, InstantSource clock, InputShape shape) {
        return new RandomHolds(random, calls, clock, shape).generate();
    }

    /** A table that is joined before and behind a repartitioning makes a cycle, and some cycles are refused. */
    static Scenario scenarioWithTables(Random random, OpenCalls calls, InstantSource clock, InputShape shape) {
        while (true) {
            RandomHolds holds = new RandomHolds(random, calls, clock, shape);
            holds.mayJoinTables = true;
            try {
                Scenario scenario = holds.generate();
                if (holds.hasHolds && !holds.switchesToArrival && holds.pipeline.canStart()) {
                    return scenario;
                }
            } catch (TopologyException | StartFailure refused) {
                // The next pipeline is tried.
            }
        }
    }

    private Scenario generate() {
        describe("disorder " + disorderMs + (hasWatermarks ? ", watermarks" : "")
                + (switchesToArrival ? ", switches to arrival" : ""));
        Chain first = chain(true);
        int choice = random.nextInt(6);
        Function<List<SourceRecord>, Stream<String>> loop = choice < 2
                ? join(first, choice == 0 || switchesToArrival ? chain(false) : withSteps(outerJoin(), false))
                : choice == 2 && isExact() && shape.isSorted()
                        ? process(random.nextBoolean() ? first : throughOneTask(first))
                        : window(choice == 3 && (shape.isSorted() || !hasHolds) ? withEarlierTimes(first) : first);
        pipeline.outputs().put(LATE, Pipeline.Kind.STREAM);
        pipeline.outputs().keySet().forEach(topic -> pipeline.partitions().put(topic, 1));
        finishApplication();
        List<SourceRecord> input =
                new ArrayList<>(RandomInput.of(pipeline, random, isLive, disorderMs, shape.epochMs()));
        Results expected = new Results(
                Map.of(LATE, List.of(), RESULTS, loop.apply(input).sorted().toList()));
        long endMs = shape.epochMs() + InputShape.SPAN_MS;
        for (String topic : pipeline.inputs().keySet()) {
            for (int number = 0; number < partitions; number++) {
                input.add(new SourceRecord(
                        new TopicPartition(topic, number),
                        endMs,
                        Message.of(endMs, keyOf(END, number, partitions), END)));
            }
        }
        input.sort(pipeline.orderOfPositions());
        pipeline.inputWaitMs().set(shape.waitMs(isLive));
        describe(shape.toString());
        return new Scenario(pipeline, shape.arrange(input, pipeline, random), isLive, switchesToArrival, expected);
    }

    /** A join refuses a key that belongs to another partition. */
    static String keyOf(String prefix, int partition, int partitions) {
        for (int i = 0; ; i++) {
            byte[] key = (prefix + i).getBytes(StandardCharsets.UTF_8);
            if (PartitionHash.partition(key, 0, key.length, partitions) == partition) {
                return prefix + i;
            }
        }
    }

    private Chain chain(boolean mayChangeApplication) {
        Chain source = source();
        return withSteps(source.with(source.stream().filter((key, value) -> !value.equals(END))), mayChangeApplication);
    }

    /** The last records pass the join, so that it releases all others without watermarks too. */
    private Chain outerJoin() {
        Chain left = source();
        Chain right = source();
        long differenceMs = 100L << random.nextInt(5);
        if (mayJoinTables && differenceMs < 800) {
            left = random.nextBoolean() ? left.with(hold(left.stream(), random.nextInt())) : left;
            right = random.nextBoolean() ? right.with(hold(right.stream(), random.nextInt())) : right;
        }
        return outerJoin(left, right, differenceMs);
    }

    private Chain outerJoin(Chain left, Chain right, long differenceMs) {
        describe("  outerJoin of both, " + differenceMs);
        hasHolds |= mayJoinTables;
        JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(differenceMs), grace());
        return new Chain(
                left.stream()
                        .outerJoin(right.stream(), Values::combine, windows)
                        .filter((key, value) -> !key.startsWith(END)),
                input -> PlainLoops.join(
                        left.records().apply(input), right.records().apply(input), differenceMs, true));
    }

    private Chain source() {
        String topic = topic("in");
        pipeline.inputs().put(topic, Pipeline.Kind.STREAM);
        Consumed<String, String> consumed = Consumed.with(Serdes.String(), Serdes.String());
        consumed = hasWatermarks
                ? consumed.withWatermarks(Watermarks.outOfOrderness(Duration.ofMillis(disorderMs)))
                : consumed;
        describe("stream " + topic);
        return new Chain(builder.stream(topic, consumed), input -> recordsOf(topic, input));
    }

    private Chain withSteps(Chain chain, boolean mayChangeApplication) {
        for (int count = random.nextInt(5); count > 0; count--) {
            chain = withLookup(step(chain, mayChangeApplication));
        }
        return chain;
    }

    /**
     * A held record may get any later row of a table without versions, and disorder changes versions after the join. The
     * row is therefore added to the value only if neither applies. No join may lose a record.
     */
    private Chain withLookup(Chain chain) {
        if (!mayJoinTables || random.nextBoolean()) {
            return chain;
        }
        TableKind kind = TableKind.values()[random.nextInt(TableKind.values().length)];
        describe("  leftJoin with the table " + kind);
        KTable<String, String> table = tables.computeIfAbsent(kind, this::table);
        if (kind != TableKind.VERSIONED || disorderMs > 0 || (isLive && !shape.isSorted())) {
            return chain.with(chain.stream().leftJoin(table, (value, row) -> value));
        }
        String topic = table.queryableStoreName();
        return new Chain(
                chain.stream().leftJoin(table, Values::combine),
                input -> PlainLoops.joinAsOf(chain.records().apply(input), recordsOf(topic, input)));
    }

    static List<Message> recordsOf(String topic, List<SourceRecord> input) {
        return input.stream()
                .filter(record -> record.partition().topic().equals(topic))
                .map(SourceRecord::message)
                .toList();
    }

    private KTable<String, String> table(TableKind kind) {
        String topic = topic("table");
        pipeline.inputs().put(topic, Pipeline.Kind.TABLE);
        Duration history = Duration.ofMillis(disorderMs + RandomInput.TICK_MS);
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store = kind == TableKind.VERSIONED
                ? Materialized.as(Stores.persistentVersionedKeyValueStore(topic, history))
                : Materialized.as(topic);
        return builder.table(topic, kind == TableKind.TIME_TO_LIVE ? store.withTtl(history) : store);
    }

    private Chain step(Chain chain, boolean mayChangeApplication) {
        KStream<String, String> in = chain.stream();
        int salt = random.nextInt();
        switch (random.nextInt(switchesToArrival ? 5 : 8)) {
            case 0, 1 -> {
                describe("  selectKey, repartition");
                return chain.with(
                        in.selectKey((key, value) -> Values.key(value, salt)).repartition(),
                        all -> all.map(each ->
                                Message.of(each.timestampMs(), Values.key(each.valueText(), salt), each.valueText())));
            }
            case 2 -> {
                describe("  filter");
                Predicate<String> passes = value -> Values.hash(value, salt, 3) == 0;
                return chain.with(
                        in.filter((key, value) -> passes.test(value)),
                        all -> all.filter(each -> passes.test(each.valueText())));
            }
            case 3 -> {
                describe("  mapAsync");
                return chain.with(
                        in.mapAsync(calls, OpenCalls.withRetries(Async.unordered())),
                        all -> all.map(each ->
                                Message.of(each.timestampMs(), each.keyText(), OpenCalls.resultOf(each.valueText()))));
            }
            case 4 -> {
                return chain.with(throughOwnTopic(in, mayChangeApplication && random.nextBoolean()));
            }
            default -> {
                hasHolds = true;
                return chain.with(hold(in, salt));
            }
        }
    }

    private KStream<String, String> throughOwnTopic(KStream<String, String> in, boolean isToNextApplication) {
        String topic = topic("own");
        describe("  through " + topic + (isToNextApplication ? " to the next application" : ""));
        hasOwnTopics = true;
        in.to(topic);
        if (isToNextApplication) {
            finishApplication();
        }
        return builder.stream(topic);
    }

    /** Adds a stage whose other tasks get no records, and only pass the watermark on. */
    private Chain throughOneTask(Chain chain) {
        describe("  one key, repartition, repartition");
        return chain.with(
                chain.stream().selectKey((key, value) -> "all").repartition().repartition(),
                all -> all.map(each -> Message.of(each.timestampMs(), "all", each.valueText())));
    }

    /** Passes a topic whose reader extracts earlier times than those that its writer holds. */
    private Chain withEarlierTimes(Chain chain) {
        String topic = topic("own");
        describe("  through " + topic + " with an extractor");
        hasOwnTopics = true;
        chain.stream().to(topic);
        TimestampExtractor earlier = (record, partitionTimeMs) -> record.timestamp() - EXTRACTED_AGE_MS;
        Chain read = chain.with(
                builder.stream(topic, Consumed.with(earlier)),
                all -> all.map(
                        each -> Message.of(each.timestampMs() - EXTRACTED_AGE_MS, each.keyText(), each.valueText())));
        return random.nextBoolean() ? read : step(read, true);
    }

    private KStream<String, String> hold(KStream<String, String> in, int salt) {
        if (random.nextBoolean()) {
            describe("  delay");
            return in.delayUntil((key, value) -> clock.instant().plusMillis(200L * Values.hash(value, salt, 3)));
        }
        Set<String> failed = new HashSet<>();
        UnaryOperator<String> failsOnce = value -> {
            if (Values.hash(value, salt, 4) == 0 && failed.add(value)) {
                throw new IllegalStateException("The first attempt fails");
            }
            return value;
        };
        var retried = in.retry(Retry.after(Duration.ofMillis(300)));
        describe(salt % 2 == 0 ? "  retry" : "  retry of mapAsync");
        return salt % 2 == 0
                ? retried.mapValues(value -> failsOnce.apply(value))
                : retried.mapAsync(
                        (key, value, call) -> calls.apply(key, value, call).thenApply(any -> failsOnce.apply(value)),
                        OpenCalls.withRetries(Async.unordered())
                                .retryingOn(e -> !(e instanceof IllegalStateException)));
    }

    /** Returns true if watermarks reach the last operator from all its inputs. They do not pass own topics. */
    private boolean isExact() {
        return hasWatermarks && !hasOwnTopics;
    }

    private Duration grace() {
        return switchesToArrival ? Duration.ofHours(1) : Duration.ofMillis(isExact() ? 0 : disorderMs);
    }

    private Function<List<SourceRecord>, Stream<String>> window(Chain chain) {
        Duration size = Duration.ofMillis(400L << random.nextInt(2));
        boolean isSession = random.nextInt(3) == 0;
        long advanceMs = size.toMillis() >> random.nextInt(2);
        String emit = isExact() ? List.of("on update", "on close", "suppress").get(random.nextInt(3)) : "on update";
        EmitStrategy strategy = emit.equals("on close") ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        describe((isSession ? "sessions " : "windows ") + size + ", grace " + grace() + ", " + emit);
        KGroupedStream<String, String> grouped = chain.stream().groupByKey();
        KTable<Windowed<String>, Long> counts = isSession
                ? grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(size, grace()))
                        .withLateRecords(LATE)
                        .emitStrategy(strategy)
                        .count()
                : grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, grace()).advanceBy(Duration.ofMillis(advanceMs)))
                        .withLateRecords(LATE)
                        .emitStrategy(strategy)
                        .count();
        counts = emit.equals("suppress")
                ? counts.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                : counts;
        counts.toStream()
                .map((key, count) -> KeyValue.pair(Values.window(key), Values.text(count)))
                .to(RESULTS);
        pipeline.outputs().put(RESULTS, emit.equals("on update") ? Pipeline.Kind.TABLE : Pipeline.Kind.FINAL);
        return chain.records()
                .andThen(all -> isSession
                        ? PlainLoops.sessions(all, size.toMillis())
                        : PlainLoops.windows(all, size.toMillis(), advanceMs));
    }

    /** Without watermarks, nothing would release the last records of an outer join. */
    private Function<List<SourceRecord>, Stream<String>> join(Chain left, Chain right) {
        long differenceMs = 200L << random.nextInt(3);
        JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(differenceMs), grace());
        StreamJoined<String, String, String> joined = StreamJoined.with(
                        Serdes.String(), Serdes.String(), Serdes.String())
                .withLateRecords(LATE);
        boolean isOuter = isExact() && random.nextBoolean();
        describe((isOuter ? "outerJoin " : "join ") + differenceMs + ", grace " + grace());
        KStream<String, String> pairs = isOuter
                ? left.stream().outerJoin(right.stream(), Values::combine, windows, joined)
                : left.stream().join(right.stream(), Values::combine, windows, joined);
        Chain results = new Chain(
                pairs,
                input -> PlainLoops.join(
                        left.records().apply(input), right.records().apply(input), differenceMs, isOuter));
        results = mayJoinTables ? withLookup(results.with(pairs.repartition())) : results;
        results.stream().to(RESULTS);
        pipeline.outputs().put(RESULTS, Pipeline.Kind.STREAM);
        return results.records().andThen(Results::records);
    }

    /** In live input, a partition without records keeps the watermark back, and so do held records. */
    private Function<List<SourceRecord>, Stream<String>> process(Chain chain) {
        describe("process");
        long maxLagMs = isLive || hasHolds ? Long.MAX_VALUE : disorderMs + RandomInput.TICK_MS;
        builder.addStateStore(Stores.keyValueStoreBuilder(
                Stores.persistentKeyValueStore(TimerCheck.STORE), Serdes.String(), Serdes.Long()));
        chain.stream().process(() -> new TimerCheck(maxLagMs), TimerCheck.STORE).to(RESULTS);
        pipeline.outputs().put(RESULTS, Pipeline.Kind.STREAM);
        return chain.records().andThen(Results::records);
    }

    private String topic(String prefix) {
        String topic = prefix + pipeline.partitions().size();
        pipeline.partitions().put(topic, partitions);
        return topic;
    }

    private void finishApplication() {
        pipeline.applications()
                .put(
                        "app" + (pipeline.applications().size() + 1),
                        builder.build().unwrap(ProcessorTopology.class).immutableCopy());
        builder = new StreamsBuilder();
        tables.clear();
    }

    private void describe(String line) {
        pipeline.description().add(line);
    }
}
