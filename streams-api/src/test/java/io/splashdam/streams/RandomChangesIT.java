package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.runtime.StartFailure;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.serde.SimpleSerde;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes windows, serdes and the order of stores between two runs. The second start must be refused, or give the
 * results of an uninterrupted run. {@code -Drandom.first=N} sets the first seed.
 */
class RandomChangesIT {
    private static final int RECORDS = 60;
    private static final int KINDS = 5;
    private static final List<Serde<Long>> SERDES = List.of(
            Serdes.Long(),
            JsonSerde.of(Long.class),
            SimpleSerde.of(
                    value -> BigInteger.valueOf(value).toByteArray(), bytes -> new BigInteger(bytes).longValue()));

    private final Map<String, Integer> outcomes = new TreeMap<>();

    @TempDir
    Path temp;

    /** Describes an aggregation. Its number is also the factor of its sum, so that mixed stores show. */
    private record Sum(int number, boolean isNamed, int kind, int sizeMs, int graceMs, int serde) {
        static Sum random(int number, Random random) {
            return new Sum(
                    number,
                    random.nextBoolean(),
                    random.nextInt(KINDS),
                    10 + 10 * random.nextInt(3),
                    5 * random.nextInt(2),
                    random.nextInt(SERDES.size()));
        }

        Sum changed(Random random) {
            Sum other = random(number, random);
            int what = random.nextInt(4);
            return new Sum(
                    number,
                    isNamed,
                    what == 0 ? other.kind : kind,
                    what == 1 ? other.sizeMs : sizeMs,
                    what == 2 ? other.graceMs : graceMs,
                    what == 3 ? other.serde : serde);
        }

        List<Integer> definition() {
            return kind == 0 ? List.of(serde) : List.of(kind, sizeMs, graceMs, serde);
        }

        KTable<?, Long> addTo(KGroupedStream<String, String> grouped) {
            Aggregator<String, String, Long> add = (key, value, sum) -> sum + (1L + number) * Long.parseLong(value);
            Duration size = Duration.ofMillis(sizeMs);
            Duration grace = Duration.ofMillis(graceMs);
            return switch (kind) {
                case 0 -> grouped.aggregate(() -> 0L, add, store());
                case 1 ->
                    grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, grace)).aggregate(() -> 0L, add, store());
                case 2 ->
                    grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, grace).advanceBy(Duration.ofMillis(5)))
                            .aggregate(() -> 0L, add, store());
                case 3 ->
                    grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(size, grace))
                            .aggregate(() -> 0L, add, store());
                default ->
                    grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(size.dividedBy(3), grace))
                            .aggregate(() -> 0L, add, (key, one, other) -> one + other, store());
            };
        }

        private <S extends StateStore> Materialized<String, Long, S> store() {
            Materialized<String, Long, S> store =
                    isNamed ? Materialized.as("sum-" + number) : Materialized.with(null, null);
            return store.withValueSerde(SERDES.get(serde));
        }
    }

    @Test
    void someSeeds() throws Exception {
        check(25);
    }

    @Test
    @Tag("soak")
    void manySeeds() throws Exception {
        check(1000);
    }

    private void check(int seeds) throws Exception {
        long first = Long.getLong("random.first", 0);
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                outcomes.merge(outcome(seed), 1, Integer::sum);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "Seed " + seed + " fails; repeat it with mvn -Dfast -pl streams-api -am verify"
                                + " -Dtest=RandomChangesIT -Drandom.first=" + seed,
                        e);
            }
        }
        System.out.println(outcomes);
        assertThat(outcomes).containsOnlyKeys("started", "refused", "renamed");
    }

    private String outcome(long seed) throws InterruptedException {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<Sum> before = new ArrayList<>();
        for (int count = 2 + random.nextInt(3); before.size() < count; ) {
            Sum next = Sum.random(before.size(), random);
            if (before.stream().noneMatch(other -> other.definition().equals(next.definition()))) {
                before.add(next);
            }
        }
        List<Sum> after = new ArrayList<>(before);
        if (random.nextBoolean()) {
            Collections.shuffle(after, random);
        } else {
            int index = random.nextInt(after.size());
            after.set(index, after.get(index).changed(random));
        }
        Map<String, Long> results = new ConcurrentSkipListMap<>();
        String outcome = "started";
        try (Rig rig = new Rig(temp.resolve(seed + "-changed"))) {
            write(rig, seed, 0, RECORDS / 2);
            run(rig, before, results, "");
            run(rig, before, results, "");
            write(rig, seed, RECORDS / 2, RECORDS);
            try {
                run(rig, after, results, "");
            } catch (StartFailure e) {
                assertThat(after).isNotEqualTo(before);
                if (!after.containsAll(before)) {
                    return "refused";
                }
                Matcher proposal =
                        Pattern.compile("and set state\\.names=(\\S+)").matcher(e.getMessage());
                assertThat(proposal.find()).as(e.getMessage()).isTrue();
                run(rig, after, results, proposal.group(1));
                outcome = "renamed";
            }
        }
        Map<String, Long> expected = new ConcurrentSkipListMap<>();
        try (Rig rig = new Rig(temp.resolve(seed + "-uninterrupted"))) {
            write(rig, seed, 0, RECORDS);
            run(rig, after, expected, "");
        }
        assertThat(results).as("%s to %s", before, after).isEqualTo(expected);
        return outcome;
    }

    /** No record is late, because the grace period of the first run would decide about it. */
    private static void write(Rig rig, long seed, int from, int to) {
        for (int i = from; i < to; i++) {
            Random random = new Random(seed * RECORDS + i);
            rig.lines.writeByKey("in", "k" + random.nextInt(3), String.valueOf(random.nextInt(9)), 100 + 3L * i);
        }
    }

    private static void run(Rig rig, List<Sum> sums, Map<String, Long> results, String names)
            throws InterruptedException {
        try (KafkaStreams app = rig.start(
                Rig.Mode.EMBEDDED,
                builder -> {
                    KStream<String, String> stream = builder.stream("in");
                    sums.forEach(sum -> sum.addTo(stream.groupByKey())
                            .toStream()
                            .foreach((key, value) -> results.compute(sum.number() + " " + key, (name, old) -> value)));
                },
                "state.names",
                names)) {
            Rig.catchUp(app);
        }
    }
}
