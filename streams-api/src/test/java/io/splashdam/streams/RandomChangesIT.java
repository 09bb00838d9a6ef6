package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.state.StateException;
import io.splashdam.streams.RandomOperator.Kind;
import io.splashdam.streams.RandomOperator.Option;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes an option of a {@link RandomOperator}, the time of the sources or the order of the operators between two runs. The
 * second start must be refused, or give the results of an uninterrupted run of the new topology. {@code -Drandom.first=N} sets
 * the first seed, and {@code -Drandom.seeds=N} their number.
 */
class RandomChangesIT {
    private static final int RECORDS = 80;
    private static final int PARTITIONS = 2;
    private static final int SEEDS_PER_BROKER = 20;

    /** The options whose change is right in any case, if the stores have names. */
    private static final Set<Option> HARMLESS =
            Set.of(Option.FILTER, Option.NO_CACHE, Option.RETENTION, Option.LATE_RECORDS, Option.TTL);

    private final Map<String, Integer> outcomes = new TreeMap<>();
    private Rig rig;

    @TempDir
    Path temp;

    /** @param time stream time, ascending watermarks, watermarks with a bound, or an extractor */
    private record Version(List<RandomOperator> operators, int time) {}

    private record Result(int operator, String key, String value) {}

    /** @param isByCrc true if the producers partition as librdkafka does */
    private record Change(long seed, boolean isByCrc, Version before, Version after) {
        static Change random(long seed) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            boolean isReordered = random.nextInt(12) == 0;
            List<RandomOperator> operators = new ArrayList<>();
            for (int count = isReordered ? 2 : 1; operators.size() < count; ) {
                RandomOperator next = RandomOperator.random(operators.size(), random);
                // The check cannot tell equal operators without names apart.
                if (operators.isEmpty()
                        || next.isNamed()
                        || next.kind().isAggregation()
                                != operators.get(0).kind().isAggregation()) {
                    operators.add(next);
                }
            }
            Version before = new Version(List.copyOf(operators), random.nextBoolean() ? 0 : random.nextInt(4));
            int time = before.time;
            if (isReordered) {
                Collections.reverse(operators);
            } else if (random.nextInt(8) == 0) {
                time = (time + 1 + random.nextInt(3)) % 4;
            } else {
                operators.set(0, operators.get(0).changed(random));
            }
            return new Change(seed, random.nextBoolean(), before, new Version(operators, time));
        }

        String exchange() {
            return seed % 3 == 0 ? "packed" : "local";
        }

        boolean hasForeignKeyJoin() {
            return before.operators.stream().anyMatch(operator -> operator.kind() == Kind.FOREIGN_KEY_JOIN);
        }

        boolean isReordered() {
            return before.operators.size() > 1;
        }

        Set<Option> options() {
            return Stream.of(Option.values())
                    .filter(option -> !isReordered()
                            && before.operators.get(0).get(option)
                                    != after.operators.get(0).get(option))
                    .collect(Collectors.toSet());
        }

        boolean mustStart() {
            RandomOperator first = before.operators.get(0);
            RandomOperator second = after.operators.get(0);
            boolean hashesAlike = !isByCrc
                    && first.get(Option.KEYS) == 0
                    && first.get(Option.PATH) < 3
                    && second.get(Option.PATH) < 3
                    && Set.of(Option.PATH, Option.ONE_SIDED_MAP).containsAll(options());
            return before.operators.stream().allMatch(RandomOperator::hasNamesAndChangelogs)
                    && (isReordered()
                            || (first.kind() == second.kind() && (hashesAlike || HARMLESS.containsAll(options()))));
        }

        /** Returns what both runs must agree on. The first run cannot have emitted what only the new topology emits. */
        Map<String, String> comparable(List<Result> results) {
            Map<String, String> last = new TreeMap<>();
            for (Result result : results) {
                boolean isOnce = Stream.of(before, after)
                        .flatMap(version -> version.operators.stream())
                        .filter(operator -> operator.number() == result.operator)
                        .allMatch(RandomOperator::emitsOnce);
                String key = result.operator + " " + result.key;
                if (isOnce) {
                    last.merge(key + " " + result.value, "emitted", (one, other) -> one + " again");
                } else {
                    last.compute(key, (any, old) -> result.value);
                }
            }
            // A join gives the late record the row of the moment at which it arrives.
            last.keySet().removeIf(result -> result.contains("new" + RECORDS / 2 + "&"));
            boolean emitsOtherRows =
                    options().contains(Option.JOIN) || options().contains(Option.REGROUP);
            if (emitsOtherRows && after.operators.get(0).get(Option.REGROUP) == 0) {
                last.entrySet().removeIf(entry -> !entry.toString().contains("new"));
            }
            return last;
        }
    }

    @Test
    void someSeeds() throws Exception {
        check(Integer.getInteger("random.seeds", 10));
    }

    @Test
    @Tag("soak")
    void manySeeds() throws Exception {
        check(Integer.getInteger("random.seeds", Soak.size(2000)));
    }

    private void check(int seeds) throws Exception {
        long first = Long.getLong("random.first", 0);
        for (long from = first; from < first + seeds; from += SEEDS_PER_BROKER) {
            try (Rig opened = new Rig(temp).withoutWait()) {
                rig = opened;
                for (long seed = from; seed < Math.min(first + seeds, from + SEEDS_PER_BROKER); seed++) {
                    check(Change.random(seed));
                }
            }
        }
        System.out.println(outcomes);
    }

    private void check(Change change) throws InterruptedException {
        try {
            outcomes.merge(outcome(change), 1, Integer::sum);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    change + " fails; repeat it with mvn -Dfast -pl streams-api -am verify"
                            + " -Dtest=RandomChangesIT -Drandom.seeds=1 -Drandom.first=" + change.seed,
                    e);
        }
    }

    private String outcome(Change change) throws InterruptedException {
        String id = "changed" + change.seed;
        List<Result> results = new CopyOnWriteArrayList<>();
        write(change, 0, RECORDS / 2);
        try {
            run(id, change, change.before, results, false);
        } catch (StreamsException e) {
            boolean hashesOtherBytes = change.before.operators.stream()
                    .anyMatch(operator -> operator.kind() == Kind.FOREIGN_KEY_JOIN
                            && (operator.get(Option.KEYS) != 0 || operator.get(Option.PATH) == 5));
            if (!(change.isByCrc || hashesOtherBytes) || !change.hasForeignKeyJoin()) {
                throw e;
            }
            // The join would miss its partners even without a change (docs/internals/order.md#where-keys-are).
            assertThat(e).hasStackTraceContaining("joins it with repartitioned records");
            if (!change.isByCrc) {
                assertThat(e.getMessage()).containsAnyOf("of topic second" + change.seed, "different key serdes");
            }
            return "misplaced";
        }
        run(id, change, change.before, results, false);
        if (change.options().contains(Option.REGROUP)
                && change.before.operators.get(0).get(Option.REGROUP) == 0) {
            // The new aggregate replaces the rows as the output, and must contain them after its fill.
            results.clear();
        }
        write(change, RECORDS / 2, RECORDS);
        String refusal = refusal(id, change, results, "");
        assertThat(change.mustStart() ? refusal : "").isEmpty();
        Matcher proposal = Pattern.compile("and set state\\.names=(\\S+)").matcher(refusal);
        if (!refusal.isEmpty()
                && !(proposal.find()
                        && refusal(id, change, results, proposal.group(1)).isEmpty())) {
            // A store without a changelog loses its files in another sub-topology.
            assertThat(change.isReordered() && !refusal.contains("local files"))
                    .as(refusal)
                    .isFalse();
            return "refused";
        }
        List<Result> expected = new CopyOnWriteArrayList<>();
        run("whole" + change.seed, change, change.after, expected, true);
        assertThat(change.comparable(results)).isEqualTo(change.comparable(expected));
        return refusal.isEmpty() ? "started" : "renamed";
    }

    /** Runs the new topology. Returns why it is refused, or an empty text. */
    private String refusal(String id, Change change, List<Result> results, String names) throws InterruptedException {
        int before = results.size();
        try {
            run(id, change, change.after, results, true, "state.names", names);
            return "";
        } catch (StartFailure | StateException e) {
            assertThat(results).hasSize(before);
            assertThat(e).hasMessageContaining("splashdam reset");
            return e.getMessage();
        }
    }

    /**
     * The records are in order, because the grace period of the first run would decide about others. Only the first record of
     * the second run is late, for any topology. Key k0 ends with the first run, and k5 is missing in the second input.
     */
    private void write(Change change, int from, int to) {
        List<String> topics = List.of("first" + change.seed, "second" + change.seed);
        topics.forEach(topic -> rig.client.createTopicIfAbsent(topic, PARTITIONS, Map.of()));
        for (int i = from; i < to; i++) {
            Random random = new Random(change.seed * RECORDS + i);
            int side = i % 2;
            int firstKey = from == 0 ? 0 : 1;
            String key = "k" + (i < 12 ? i / 2 % (6 - side) : firstKey + random.nextInt(6 - side - firstKey));
            String value = (from == 0 ? "old" : "new") + i;
            // Windows begin on both sides of a border between segments.
            long timeMs = i == RECORDS / 2 ? 599_500 : 599_920 + 2L * i + (i >= RECORDS - 20 ? 10_000 : 0);
            if (change.isByCrc) {
                ChangedMeaningIT.writeByCrc(rig, topics.get(side), PARTITIONS, key, value, timeMs);
            } else {
                rig.lines.writeByKey(topics.get(side), key, value, timeMs);
            }
        }
    }

    private void run(
            String id, Change change, Version version, List<Result> results, boolean endsInput, Object... settings)
            throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> first = builder.stream("first" + change.seed, consumed(version.time));
        KStream<String, String> second = builder.stream("second" + change.seed, consumed(version.time));
        for (RandomOperator operator : version.operators) {
            operator.addTo(builder, first, second)
                    .foreach((key, value) -> results.add(new Result(operator.number(), key.toString(), value)));
        }
        var properties = rig.settings(settings);
        properties.put("application.id", id);
        properties.put("exchange", change.exchange());
        try (KafkaStreams app = rig.start(Rig.Mode.EMBEDDED, builder.build(), properties)) {
            try {
                Rig.catchUp(app);
            } catch (StreamsException e) {
                // A store that does not fit its changelog or its files is refused when the tasks are opened.
                throw app.failure() instanceof RuntimeException failure ? failure : e;
            }
            if (endsInput) {
                assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
            }
        }
    }

    private static Consumed<String, String> consumed(int time) {
        Consumed<String, String> plain = Consumed.with(null, null);
        return switch (time) {
            case 0 -> plain;
            case 1 -> plain.withWatermarks(Watermarks.ascending());
            case 2 -> plain.withWatermarks(Watermarks.outOfOrderness(Duration.ofMillis(20)));
            default -> plain.withTimestampExtractor((record, previous) -> record.timestamp());
        };
    }
}
