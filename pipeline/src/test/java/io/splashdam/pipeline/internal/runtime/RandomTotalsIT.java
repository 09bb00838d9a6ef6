package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineSummary.Step;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.processor.api.Record;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the totals of random chains of steps with those of a plain loop. */
@Timeout(60)
class RandomTotalsIT {
    private static final int CHAINS = 6;
    private static final int STEPS = 6;
    private static final int RECORDS = 300;
    private static final int KEYS = 12;

    /** The tables have the keys below this one. */
    private static final int FIRST_UNKNOWN_KEY = 9;

    private final Map<String, Totals> expected = new HashMap<>();

    private record Event(String key, int value) {}

    private record Totals(long in, long out, long added, Map<String, Long> reasons, Map<String, Long> notes) {}

    /** Holds a stream, and the records that it must have. */
    private record Chain(KStream<String, Integer> stream, List<Event> events) {}

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1})
    void theTotalsAreThoseOfAPlainLoop(long seed, @TempDir Path temp) throws Exception {
        Random random = new Random(seed);
        try (Splashdam splashdam = Splashdam.inMemory()) {
            int partitions = 1 + random.nextInt(3);
            List<Event> rows = IntStream.range(0, FIRST_UNKNOWN_KEY)
                    .mapToObj(key -> new Event("" + key, 0))
                    .toList();
            List<Event> events = Stream.generate(() -> new Event(key(random.nextInt(100)), random.nextInt(200)))
                    .limit(RECORDS)
                    .toList();
            write(splashdam, "table", partitions, rows, 0);
            write(splashdam, "global", partitions, rows, 0);
            write(splashdam, "events", partitions, events, 1);

            List<Step> steps;
            try (Pipeline pipeline = Pipeline.builder("random")
                    .application("main", builder -> build(builder, events, new Random(seed)))
                    .set("default.key.serde", Serdes.StringSerde.class)
                    .set("default.value.serde", Serdes.IntegerSerde.class)
                    .set("processing.exception.handler", Skipping.class)
                    .set("state.dir", temp)
                    .build(Embedded.on(splashdam))) {
                steps = pipeline.run(new RunOptions().closeWindows()).steps();
            }

            Map<String, Totals> actual = new HashMap<>();
            for (Step step : steps) {
                long explained = step.reasons().values().stream()
                        .mapToLong(Long::longValue)
                        .sum();
                assertThat(step.in() + step.added()).as(step.toString()).isEqualTo(step.out() + explained);
                actual.put(step.name(), withoutMerging(step));
            }
            expected.forEach(
                    (name, totals) -> assertThat(actual.get(name)).as(name).isEqualTo(totals));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {2})
    @Tag("soak")
    void theTotalsAreThoseOfAPlainLoopWithAnotherSeed(long seed, @TempDir Path temp) throws Exception {
        theTotalsAreThoseOfAPlainLoop(seed, temp);
    }

    /** How many updates are merged depends on the commits. */
    private static Totals withoutMerging(Step step) {
        Map<String, Long> reasons = new HashMap<>(step.reasons());
        long merged = Objects.requireNonNullElse(reasons.remove("merged"), 0L);
        return new Totals(step.in(), step.out() + merged, step.added(), reasons, step.notes());
    }

    private void build(StreamsBuilder builder, List<Event> events, Random random) {
        KStream<String, Integer> input = builder.stream("events");
        KTable<String, Integer> table = builder.table("table");
        GlobalKTable<String, Integer> global = builder.globalTable("global");
        expect("stream events", events, List::of, "");
        for (int number = 0; number < CHAINS; number++) {
            Chain chain = new Chain(input, events);
            for (int place = 0; place < STEPS; place++) {
                chain = extend(chain, random.nextInt(8), "s" + number + "x" + place, table, global);
            }
            chain.stream.groupByKey().count(Named.as("c" + number));
            expect(
                    "count c" + number,
                    chain.events,
                    event -> event.key == null ? List.of() : List.of(event),
                    "null_key");
        }
    }

    private Chain extend(
            Chain chain, int kind, String name, KTable<String, Integer> table, GlobalKTable<String, Integer> global) {
        KStream<String, Integer> stream = chain.stream;
        List<Event> in = chain.events;
        Named named = Named.as(name);
        return switch (kind) {
            case 0 ->
                new Chain(
                        stream.filter((key, value) -> value % 5 != 0, named),
                        expect("filter " + name, in, event -> copies(event, event.value % 5 != 0), "filtered"));
            case 1 ->
                new Chain(
                        stream.flatMapValues(value -> Collections.nCopies(value % 3, value + 1), named),
                        expect(
                                "flatMapValues " + name,
                                in,
                                event -> Collections.nCopies(event.value % 3, new Event(event.key, event.value + 1)),
                                "no_result"));
            case 2 ->
                new Chain(
                        stream.selectKey((key, value) -> key(value), named),
                        expect(
                                "selectKey " + name,
                                in,
                                event -> List.of(new Event(key(event.value), event.value)),
                                ""));
            case 3 ->
                new Chain(
                        stream.join(table, Integer::sum, Joined.as(name)),
                        expect(
                                "join " + name,
                                in,
                                event -> copies(event, isKnown(event.key)),
                                event -> event.key == null ? "null_key" : "no_partner"));
            case 4 ->
                new Chain(
                        stream.leftJoin(global, (key, value) -> key(value), (value, row) -> value, named),
                        expectKept("leftJoin " + name, in));
            case 5 -> {
                Set<Event> seen = new HashSet<>();
                yield new Chain(
                        stream.deduplicate((key, value) -> key + "/" + value, Duration.ofDays(1), Held.as(name)),
                        expect("deduplicate " + name, in, event -> copies(event, seen.add(event)), "duplicate"));
            }
            case 6 ->
                new Chain(
                        stream.split(named)
                                .branch((key, value) -> value % 7 != 0, Branched.as("-a"))
                                .noDefaultBranch()
                                .get(name + "-a"),
                        expect("split " + name, in, event -> copies(event, event.value % 7 != 0), "no_branch"));
            default ->
                new Chain(
                        stream.mapValues(value -> value + 0 / (value % 11), named),
                        expect("mapValues " + name, in, event -> copies(event, event.value % 11 != 0), "skipped"));
        };
    }

    private List<Event> expect(String step, List<Event> in, Function<Event, List<Event>> function, String reason) {
        return expect(step, in, function, any -> reason);
    }

    private List<Event> expect(
            String step, List<Event> in, Function<Event, List<Event>> function, Function<Event, String> reason) {
        List<Event> out = new ArrayList<>();
        Map<String, Long> reasons = new HashMap<>();
        long added = 0;
        for (Event event : in) {
            List<Event> results = function.apply(event);
            out.addAll(results);
            added += Math.max(0, results.size() - 1);
            if (results.isEmpty()) {
                reasons.merge(reason.apply(event), 1L, Long::sum);
            }
        }
        expected.put(step, new Totals(in.size(), out.size(), added, reasons, Map.of()));
        return out;
    }

    private List<Event> expectKept(String step, List<Event> in) {
        long kept = in.stream().filter(event -> !isKnown(key(event.value))).count();
        expected.put(
                step,
                new Totals(in.size(), in.size(), 0, Map.of(), kept == 0 ? Map.of() : Map.of("kept_no_partner", kept)));
        return in;
    }

    private static List<Event> copies(Event event, boolean isKept) {
        return isKept ? List.of(event) : List.of();
    }

    private static String key(int number) {
        return number % 13 == 0 ? null : "" + number % KEYS;
    }

    private static boolean isKnown(String key) {
        return key != null && Integer.parseInt(key) < FIRST_UNKNOWN_KEY;
    }

    private static void write(Splashdam splashdam, String topic, int partitions, List<Event> events, long timeMs) {
        splashdam.client().createTopic(topic, partitions, Map.of());
        try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.Integer())) {
            events.forEach(event -> writer.write(event.key, event.value, timeMs));
        }
    }

    /** Skips a record without a line in the log. */
    public static final class Skipping implements ProcessingExceptionHandler {
        @Override
        public Response handleError(ErrorHandlerContext context, Record<?, ?> record, Exception exception) {
            return Response.resume();
        }

        @Override
        public void configure(Map<String, ?> configs) {}
    }
}
