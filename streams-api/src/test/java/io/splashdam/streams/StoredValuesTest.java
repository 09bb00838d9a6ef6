package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies in whole topologies that a value behaves after a store as it did before, or is refused
 * (docs/internals/design/serialization.md).
 */
class StoredValuesTest {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration HOUR = Duration.ofHours(1);

    record Best(TreeSet<Long> scores) {
        static final Comparator<Long> LARGEST_FIRST = Comparator.comparing(score -> -score);

        Best with(long score) {
            scores.add(score);
            if (scores.size() > 3) {
                scores.pollLast();
            }
            return this;
        }
    }

    sealed interface Event {}

    record Deposit(String account, long cents) implements Event {}

    record Withdrawal(String account, long cents) implements Event {}

    record Closed(String account) implements Event {}

    record Entry(Event event) {}

    record Pair<A, B>(A first, B second) {}

    record Login(String user, @JsonIgnore String device) {}

    enum Loan {
        OPEN
    }

    enum Account {
        OPEN
    }

    private final StreamsBuilder builder = new StreamsBuilder().withTypes(StoredValuesTest.class, Wallet.class);
    private final KStream<String, Long> numbers = builder.stream("in", Consumed.of(Long.class));

    private TopologyTestDriver run(long... inputs) {
        var driver = new TopologyTestDriver(builder.build());
        try {
            var in = driver.createInputTopic("in", TEXT, Serdes.Long());
            LongStream.of(inputs).forEach(number -> in.pipeInput("a", number, 0));
            return driver;
        } catch (RuntimeException e) {
            driver.close();
            throw e;
        }
    }

    private String best(Supplier<Comparator<Long>> order, @Nullable Serde<Best> serde) {
        numbers.groupByKey()
                .aggregate(
                        () -> new Best(new TreeSet<>(order.get())),
                        (key, score, best) -> best.with(score),
                        Materialized.with(null, serde))
                .toStream()
                .to("out");
        try (var driver = run(100, 900, 200, 800, 300, 700)) {
            return driver.createOutputTopic("out", TEXT, TEXT)
                    .readKeyValuesToMap()
                    .get("a");
        }
    }

    @Test
    void aReversedSetInARecordKeepsItsOrder() {
        assertThat(best(Comparator::reverseOrder, null)).isEqualTo("{\"scores\":[900,800,700]}");
    }

    @Test
    void anUnknownComparatorIsRefusedWithItsPath() {
        assertThatThrownBy(() -> best(() -> Comparator.comparing(score -> -score), null))
                .hasStackTraceContaining("Best cannot be stored: at /scores")
                .hasStackTraceContaining("static final field");
    }

    @Test
    void aComparatorInAConstantIsKept() {
        assertThat(best(() -> Best.LARGEST_FIRST, null)).isEqualTo("{\"scores\":[900,800,700]}");
    }

    @Test
    void aNamedJsonSerdeRefusesWhatItWouldChange() {
        assertThatThrownBy(() -> best(Comparator::reverseOrder, JsonSerde.of(Best.class)))
                .hasStackTraceContaining("Best cannot be stored: at /scores")
                .hasStackTraceContaining("withTypes");
    }

    @Test
    void aNamedJsonSerdeIsCheckedInARepartitioningButNotInAnOutput() {
        KStream<String, Login> logins = numbers.mapValues(number -> new Login("ann", "phone"));
        logins.to("out", Produced.valueSerde(JsonSerde.of(Login.class)));
        try (var driver = run(1)) {
            assertThat(driver.createOutputTopic("out", TEXT, TEXT).readValue()).isEqualTo("{\"user\":\"ann\"}");
        }

        var other = new StreamsBuilder();
        other.stream("in", Consumed.of(String.class))
                .mapValues(device -> new Login("ann", device))
                .repartition(Repartitioned.with(TEXT, JsonSerde.of(Login.class)))
                .to("out");
        try (var driver = new TopologyTestDriver(other.build())) {
            assertThatThrownBy(() -> driver.createInputTopic("in", TEXT, TEXT).pipeInput("a", "phone"))
                    .hasStackTraceContaining("at /device, phone would be read as null");
        }
    }

    @Test
    void idsOfDifferentClassesAreNoDuplicates() {
        var deposit = new Deposit("a", 5);
        var withdrawal = new Withdrawal("a", 5);
        List<Object> ids = List.of(
                deposit,
                withdrawal,
                new Entry(deposit),
                new Entry(withdrawal),
                new Pair<>(1, deposit),
                new Pair<>(1, withdrawal),
                List.of(deposit, withdrawal),
                List.of(withdrawal, deposit),
                Map.of("x", deposit),
                Map.of("x", withdrawal),
                new Login("ann", "phone"),
                new Login("ann", "laptop"),
                Loan.OPEN,
                Account.OPEN);
        numbers.mapValues(number -> ids.get(number.intValue() % ids.size()))
                .deduplicate((key, value) -> value, HOUR)
                .mapValues(value -> (long) ids.indexOf(value))
                .to("out");

        try (var driver = run(LongStream.range(0, 2L * ids.size()).toArray())) {
            assertThat(driver.createOutputTopic("out", TEXT, Serdes.Long()).readValuesToList())
                    .isEqualTo(LongStream.range(0, ids.size()).boxed().toList());
        }
    }

    @Test
    void equalSetsAreDuplicatesInAnyOrder() {
        List<Event> events = List.of(new Deposit("a", 5), new Withdrawal("a", 5), new Deposit("a", 5));
        numbers.deduplicate((key, from) -> setOf(events.subList(from.intValue(), from.intValue() + 2)), HOUR)
                .to("out");

        try (var driver = run(0, 1)) {
            assertThat(driver.createOutputTopic("out", TEXT, Serdes.Long()).readValuesToList())
                    .containsExactly(0L);
        }
    }

    private static Set<Event> setOf(List<Event> events) {
        return new LinkedHashSet<>(events);
    }

    @Test
    void sealedInterfacesPassATopicAsKeyValueAndField() {
        List<Event> events = List.of(new Deposit("a", 5), new Withdrawal("a", 5), new Closed("a"));
        KStream<Event, Event> both =
                numbers.mapValues(index -> events.get(index.intValue())).selectKey((key, event) -> event);
        both.to("events");
        both.mapValues(Entry::new).to("entries");

        try (var driver = run(0, 1, 2)) {
            Serde<Event> serde = JsonSerde.of(Event.class);
            assertThat(driver.createOutputTopic("events", serde, serde).readKeyValuesToList())
                    .isEqualTo(events.stream()
                            .map(event -> KeyValue.pair(event, event))
                            .toList());
            assertThat(driver.createOutputTopic("entries", TEXT, JsonSerde.of(Entry.class))
                            .readKeyValuesToList())
                    .containsExactly(
                            KeyValue.pair(
                                    "{\"@type\":\"Deposit\",\"account\":\"a\",\"cents\":5}", new Entry(events.get(0))),
                            KeyValue.pair(
                                    "{\"@type\":\"Withdrawal\",\"account\":\"a\",\"cents\":5}",
                                    new Entry(events.get(1))),
                            KeyValue.pair("{\"account\":\"a\"}", new Entry(events.get(2))));
        }
    }

    record Money(long amount, boolean open) {
        public long getAmount() {
            return amount / 100;
        }

        public boolean isOpen() {
            return !open;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecordIsStoredWithItsComponentsWhateverItsGettersReturn(boolean hasSerde) {
        numbers.groupByKey()
                .aggregate(
                        () -> new Money(0, true),
                        (key, cents, sum) -> new Money(sum.amount() + cents, sum.open()),
                        Materialized.with(null, hasSerde ? JsonSerde.of(Money.class) : null))
                .toStream()
                .to("out");

        assertThat(lastOutput(1_000, 2_000, 500)).isEqualTo("{\"amount\":3500,\"open\":true}");
    }

    record Euros(long amount) {
        @JsonProperty
        public long getAmount() {
            return amount / 100;
        }
    }

    record Mean(long sum, long count) {
        public long getAverage() {
            return sum / count;
        }
    }

    static final class Wallet {
        private long amount;

        public long getAmount() {
            return amount / 100;
        }
    }

    @Test
    void anAnnotatedGetterDoesNotChangeAStoredValue() {
        numbers.groupByKey()
                .aggregate(() -> new Euros(0), (key, cents, sum) -> new Euros(sum.amount() + cents))
                .toStream()
                .mapValues(sum -> "" + sum.amount())
                .to("out");

        assertThat(lastOutput(1_000, 2_000, 500)).isEqualTo("3500");
    }

    @Test
    void aGetterThatFailsDoesNotPreventStoring() {
        numbers.groupByKey()
                .aggregate(() -> new Mean(0, 0), (key, cents, sum) -> new Mean(sum.sum() + cents, 0))
                .toStream()
                .mapValues(sum -> "" + sum.sum())
                .to("out");

        assertThat(lastOutput(1_000, 2_000, 500)).isEqualTo("3500");
    }

    @Test
    void theGetterOfAPlainClassDoesNotChangeAStoredValue() {
        numbers.groupByKey()
                .aggregate(Wallet::new, (key, cents, sum) -> {
                    sum.amount += cents;
                    return sum;
                })
                .toStream()
                .mapValues(sum -> "" + sum.amount)
                .to("out");

        assertThat(lastOutput(1_000, 2_000, 500)).isEqualTo("3500");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Click.class, name = "click"))
    interface Action {}

    record Click(long at) implements Action {}

    @Test
    void elementsKeepTheirTypesInATopic() {
        numbers.mapValues(at ->
                        List.of(new Click(at), Map.of("a", new Closed("b")), new Pair<>(new Click(at), new Object[] {
                            new Click(at), 1
                        })))
                .to("out");

        assertThat(lastOutput(1).replace('"', '\''))
                .isEqualTo("[{'kind':'click','at':1},{'a':{'@type':'Closed','account':'b'}},"
                        + "{'first':{'kind':'click','at':1},'second':[{'kind':'click','at':1},1]}]");
    }

    private String lastOutput(long... inputs) {
        try (var driver = run(inputs)) {
            return driver.createOutputTopic("out", TEXT, TEXT)
                    .readKeyValuesToMap()
                    .get("a");
        }
    }

    record Price(String item, long cents) {}

    @Test
    void aRowThatIsOnlyCopiedIntoAStoreDoesNotGetAZeroForAMissingPrimitive() {
        builder.table("prices", Consumed.of(Price.class), Materialized.as("prices"));

        try (var driver = run()) {
            assertThatThrownBy(
                            () -> driver.createInputTopic("prices", TEXT, TEXT).pipeInput("a", "{\"item\":\"tea\"}"))
                    .hasStackTraceContaining("the primitive field cents is missing");
        }
    }
}
