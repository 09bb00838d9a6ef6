package io.splashdam.streams.engine.dsl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistryBinding;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Verifies at every depth that a stored value behaves as it did before, or that its write names the field
 * (docs/internals/design/serialization.md).
 */
class ValuesComeBackTest {
    record Score(String player, long points) {
        static final Comparator<Score> BY_POINTS = Comparator.comparingLong(Score::points);
    }

    record Numbers(Collection<Long> all) {}

    record Names(Set<String> names) {}

    record Days(Set<DayOfWeek> days, Map<DayOfWeek, Long> counts) {}

    record Counts(Map<String, Long> counts) {}

    record Top(Queue<Score> scores) {}

    record League(List<Map<String, Optional<Top>>> rounds) {}

    record Ordinary(Set<Long> set, HashMap<Long, Long> map, Deque<Long> deque, TreeSet<Long> sorted, List<Long> list) {}

    record Scalars(char c, byte b, short s, float f, double d, BigDecimal decimal, byte[] bytes) {}

    record Times(Instant at, OffsetDateTime offset, ZonedDateTime zoned, ZoneId zone, Period period) {}

    record Amount(Number number) {}

    record Any(Object any) {}

    record Scores(Map<Score, Long> counts) {}

    record Maybe(Optional<Long> number) {}

    record Document(JsonNode json, Object note) {}

    record Average(double mean, @JsonIgnore long count) {}

    record Noted(String name, @JsonIgnore String note) {}

    record SelfSorting(Set<String> names) {
        SelfSorting {
            Set<String> sorted = new TreeSet<>(Comparator.comparing(String::length));
            sorted.addAll(names);
            names = sorted;
        }
    }

    record Computed(List<Long> numbers) {
        public List<Long> getAll() {
            return numbers;
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Flat(String name, long sum, Instant at, DayOfWeek day, Score score) {
        @JsonIgnore
        public boolean isEmpty() {
            return sum == 0;
        }
    }

    static class Animal {
        public String name = "";
    }

    static final class Dog extends Animal {
        public int tricks;
    }

    record Owner(Animal pet) {}

    static final class Rounded {
        private double sum;

        public double getSum() {
            return Math.round(sum);
        }

        public void setSum(double sum) {
            this.sum = sum;
        }
    }

    static final class Podium {
        private final TreeSet<Score> scores = new TreeSet<>(Score.BY_POINTS.reversed());
        private long games;
    }

    static final class Cached {
        public long sum;
        transient long cache;
    }

    static final class Node {
        public Node next;
    }

    private static final DeclaredTypes TYPES = new DeclaredTypes(
            List.of(ValuesComeBackTest.class, Dog.class, Rounded.class, Podium.class, Node.class, BitSet.class));
    private static final Codec<Object> VALUES = Codecs.forStore(TaggedCodec.serde(TYPES, false), "");
    private static final Codec<Object> KEYS = Codecs.forStore(TaggedCodec.serde(TYPES, true), "");

    @SuppressWarnings("unchecked")
    private static Codec<Object> json(Class<?> type, Role role) {
        return (Codec<Object>) Codecs.forStore(new RegistryBinding(Map.of(), false).bind(JsonSerde.of(type), role), "");
    }

    /** Also checks that the copy has the same bytes, because a foreign-key join compares their hashes. */
    @SuppressWarnings("unchecked")
    private static <T> T copy(T value, Codec<Object> codec) {
        byte[] bytes = SerdeMismatch.bytes(codec, value);
        Object copy = codec.deserialize(bytes, 0, bytes.length);
        assertThat(SerdeMismatch.bytes(codec, copy)).isEqualTo(bytes);
        return (T) copy;
    }

    /** Changes a value and its stored copy in the same way, and compares their texts, which show each order. */
    private static <T> void behavesAlike(T value, Consumer<T> change, String pathThatJsonLoses) {
        refused(value, json(value.getClass(), Role.VALUE), pathThatJsonLoses);
        T copy = copy(value, VALUES);
        change.accept(value);
        change.accept(copy);
        assertThat(copy).hasToString(value.toString());
    }

    private static void refused(Object value, Codec<Object> codec, String... texts) {
        assertThatThrownBy(() -> SerdeMismatch.bytes(codec, value))
                .isInstanceOf(SerdeMismatch.class)
                .hasMessageContainingAll(texts);
    }

    @SafeVarargs
    private static <E, C extends Collection<E>> C with(C collection, E... elements) {
        for (E element : elements) {
            collection.add(element);
        }
        return collection;
    }

    @Test
    void collectionsKeepTheirOrderForLaterElements() {
        Stream.<Collection<Long>>of(
                        new TreeSet<>(),
                        new TreeSet<>(Comparator.reverseOrder()),
                        new TreeSet<Long>().descendingSet(),
                        new PriorityQueue<>(Comparator.reverseOrder()),
                        new LinkedHashSet<>())
                .forEach(each ->
                        behavesAlike(new Numbers(with(each, 5L, 1L, 9L)), copy -> with(copy.all, 7L, 5L), "at /all,"));
        behavesAlike(
                new Names(with(new TreeSet<>(String.CASE_INSENSITIVE_ORDER), "b")),
                copy -> with(copy.names, "B", "a"),
                "at /names,");
    }

    @Test
    void mapsKeepTheirOrderForLaterEntries() {
        Stream.<Map<String, Long>>of(
                        new TreeMap<>(), new TreeMap<>(Comparator.reverseOrder()), new LinkedHashMap<>(4, 1, true))
                .forEach(map -> {
                    map.putAll(new TreeMap<>(Map.of("b", 1L, "d", 2L)));
                    behavesAlike(new Counts(map), copy -> copy.counts.putAll(Map.of("b", 3L, "c", 4L)), "at /counts,");
                });
    }

    @Test
    void collectionsOfEnumsKeepTheirOrderEvenIfTheyAreEmpty() {
        behavesAlike(
                new Days(EnumSet.noneOf(DayOfWeek.class), new EnumMap<>(DayOfWeek.class)),
                copy -> Stream.of(DayOfWeek.SUNDAY, DayOfWeek.MONDAY).forEach(day -> {
                    copy.days.add(day);
                    copy.counts.put(day, 1L);
                }),
                "at /days, this RegularEnumSet would be read as LinkedHashSet; declare the field with the class");
    }

    @Test
    void theRemedyOfAJsonSerdeIsToDeclareTheClass() {
        record Exact(EnumSet<DayOfWeek> days, EnumMap<DayOfWeek, Long> counts, PriorityQueue<Long> queue) {}
        var exact = new Exact(EnumSet.noneOf(DayOfWeek.class), new EnumMap<>(DayOfWeek.class), new PriorityQueue<>());
        with(exact.queue, 3L, 1L, 2L);

        assertThat(copy(exact, json(Exact.class, Role.VALUE))).hasToString(exact.toString());
    }

    @Test
    void aConstructorMayRestoreTheComparator() {
        comesBackEqual(new SelfSorting(Set.of("b", "aa")), null);
    }

    @Test
    void theRuleAppliesAtEveryDepth() {
        League unknown = league(new PriorityQueue<>(Comparator.comparing(Score::player)));
        League known = league(with(new PriorityQueue<>(Score.BY_POINTS), new Score("ann", 5)));

        refused(unknown, VALUES, "this League cannot be stored: at /rounds/1/final/0/scores, the comparator");
        behavesAlike(
                known,
                copy -> copy.rounds.get(1).get("final").orElseThrow().scores.add(new Score("bob", 1)),
                "at /rounds/1/final/scores,");
    }

    private static League league(Queue<Score> scores) {
        return new League(List.of(Map.of(), Map.of("final", Optional.of(new Top(scores)))));
    }

    @Test
    void ordinaryCollectionsStayJsonAndCanBeChanged() {
        var map = new LinkedHashMap<Long, Long>();
        Stream.of(9L, 1L).forEach(key -> map.put(key, key));
        var value = new Ordinary(
                with(new LinkedHashSet<>(), 9L, 1L), map, with(new ArrayDeque<>(), 9L), new TreeSet<>(), List.of(1L));
        for (Codec<Object> codec : List.of(VALUES, json(Ordinary.class, Role.VALUE))) {
            Ordinary copy = copy(value, codec);
            Stream.of(copy.set, copy.deque, copy.sorted, copy.list).forEach(each -> with(each, 5L, 3L));
            copy.map.put(5L, 5L);

            assertThat(SerdeMismatch.bytes(codec, copy))
                    .asString()
                    .endsWith(
                            "{'set':[9,1,5,3],'map':{'9':9,'1':1,'5':5},'deque':[9,5,3],'sorted':[3,5],'list':[1,5,3]}"
                                    .replace('\'', '"'));
        }
    }

    @Test
    void extremeScalarsAndTimesAreEqualInEveryForm() {
        // This local time occurs twice.
        var zoned = ZonedDateTime.parse("2026-10-25T02:30:00.000000001+01:00[Europe/Paris]");
        List<Record> records = new ArrayList<>();
        records.add(new Times(Instant.MAX, OffsetDateTime.MIN, zoned, zoned.getZone(), Period.of(0, 14, -1)));
        for (double d : new double[] {Double.NaN, -0.0, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, 0.1}) {
            Stream.of("1.10", "1E+3", "-0.000")
                    .map(BigDecimal::new)
                    .forEach(decimal -> records.add(
                            new Scalars('\0', Byte.MIN_VALUE, Short.MIN_VALUE, (float) d, d, decimal, null)));
        }
        Map<String, String> inKeys = Map.of("1.10", "1.1", "1E+3", "1000", "0.000", "0");
        for (Record record : records) {
            Record key = record instanceof Scalars all
                    ? new Scalars(
                            all.c, all.b, all.s, all.f, all.d, new BigDecimal(inKeys.get(all.decimal.toString())), null)
                    : record;
            assertThat(copy(record, json(record.getClass(), Role.VALUE))).isEqualTo(record);
            assertThat(copy(record, json(record.getClass(), Role.KEY))).isEqualTo(key);
            assertThat(copy(new Any(record), VALUES)).isEqualTo(new Any(record));
            assertThat(copy(new Any(record), KEYS)).isEqualTo(new Any(key));
        }
        assertThat(copy(new Scalars('c', (byte) 1, (short) 1, 1, 1, null, new byte[] {-1}), VALUES).bytes)
                .containsExactly(-1);
    }

    @Test
    void fieldsOfGeneralTypesKeepTheClassesOfTheirValues() {
        Stream.of(5L, (short) 5, 0.1f, new BigDecimal("1.10"), Double.NaN)
                .forEach(number -> comesBackEqual(new Amount(number), number instanceof Double ? null : "at /number,"));
        Stream.of('c', 5L, -1f, ZoneId.of("Asia/Tokyo"), Period.ZERO, DayOfWeek.MONDAY, new Score("a", 1), Set.of(1))
                .forEach(any -> comesBackEqual(new Any(any), "at /any,"));
        comesBackEqual(new Any(Map.of("a", List.of(1, 2L))), "at /any/a/1, this Long would be read as Integer");
        comesBackEqual(new Any(Map.of("a", Arrays.asList(1, "b", null, 0.5, 1L << 40))), null);
        comesBackEqual(new Scores(Map.of(new Score("a", 1), 1L)), "at /counts,");
        comesBackEqual(new Maybe(null), "at /number, null would be read as Optional.empty");
        comesBackEqual(new Maybe(Optional.empty()), null);
        comesBackEqual(new Document(JsonNodeFactory.instance.objectNode().put("a", 1), 1L), "at /note,");
    }

    /** @param refusal null if a JsonSerde preserves the value too */
    private static void comesBackEqual(Object value, String refusal) {
        assertThat(copy(value, VALUES)).isEqualTo(value);
        Codec<Object> json = json(value.getClass(), Role.VALUE);
        if (refusal == null) {
            assertThat(copy(value, json)).isEqualTo(value);
        } else {
            refused(value, json, refusal);
        }
    }

    @Test
    void annotationsAndGettersLoseNothing() {
        comesBackEqual(new Average(1.5, 2), "at /count,");
        comesBackEqual(new Noted("a", "b"), "at /note, b would be read as null");
        comesBackEqual(new Noted("a", null), null);
        assertThat(copy(new Computed(List.of(1L)), VALUES)).isEqualTo(new Computed(List.of(1L)));

        var rounded = new Rounded();
        rounded.setSum(0.25);
        assertThat(copy(rounded, VALUES).sum).isEqualTo(0.25);
        refused(rounded, json(Rounded.class, Role.VALUE), "at /sum, 0.25 would be read as 0.0");
    }

    @Test
    void aSubclassKeepsItsClassIfItIsDeclared() {
        var dog = new Dog();
        dog.tricks = 3;

        assertThat(copy(new Owner(dog), VALUES).pet).isInstanceOf(Dog.class).hasFieldOrPropertyWithValue("tricks", 3);
        refused(new Owner(dog), json(Owner.class, Role.VALUE), "at /pet, this Dog would be read as Animal");
        refused(dog, json(Animal.class, Role.VALUE), "this Dog would be read as Animal");
        Codec<Object> withoutDog =
                Codecs.forStore(TaggedCodec.serde(new DeclaredTypes(List.of(Owner.class)), false), "");
        refused(new Owner(dog), withoutDog, "at /pet,", "add Dog.class to StreamsBuilder.withTypes");
    }

    @Test
    void aPlainClassIsStoredFieldByField() {
        var podium = new Podium();
        podium.games = 2;
        podium.scores.add(new Score("ann", 1));
        Podium copy = copy(podium, VALUES);
        copy.scores.add(new Score("bob", 2));

        assertThat(copy.scores).extracting(Score::player).containsExactly("bob", "ann");
        assertThat(copy.games).isEqualTo(2);
    }

    @Test
    void aTransientFieldIsLeftOut() {
        var cached = new Cached();
        cached.cache = 1;

        assertThat(copy(cached, json(Cached.class, Role.VALUE)).cache).isZero();
    }

    @Test
    @SuppressWarnings("serial")
    void whatCannotBeStoredIsRefusedWithItsPath() {
        Map<String, Long> limited = new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
                return size() > 3;
            }
        };
        var cycle = new Node();
        cycle.next = cycle;

        refused(new Counts(limited), VALUES, "at /counts,", "would lose its class");
        refused(new Any(List.of(BitSet.valueOf(new long[] {5}))), VALUES, "at /any/0,");
        refused(new Amount(new BigDecimal("1.01").pow(600)), VALUES, "at /number,");
        refused(cycle, VALUES, "contains itself");
    }

    @Test
    void aKeyIsRefusedIfItWouldBeAnotherKey() {
        var reversed = new Names(new TreeSet<>(Comparator.reverseOrder()));
        for (Record key : List.of(new Average(1, 2), new Owner(new Dog()), reversed)) {
            String path = "at /"
                    + key.getClass()
                            .getRecordComponents()[key instanceof Average ? 1 : 0]
                            .getName();
            refused(key, KEYS, path);
            refused(key, json(key.getClass(), Role.KEY), path);
        }
        var sorted = new Names(new TreeSet<>(Set.of("a")));
        assertThat(copy(sorted, KEYS)).isEqualTo(sorted);
    }

    @Test
    void flatRecordsAndOutputsAreNotChecked() {
        assertThat(json(Flat.class, Role.VALUE).getClass())
                .isEqualTo(json(Flat.class, Role.OUTPUT_VALUE).getClass());
        assertThat(SerdeMismatch.bytes(json(Average.class, Role.OUTPUT_VALUE), new Average(1, 2)))
                .asString()
                .isEqualTo("{\"mean\":1.0}");
    }
}
