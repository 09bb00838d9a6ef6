package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.annotation.JsonDeserialize;

/** Verifies the JSON of sealed interfaces that have no annotations. */
class SealedJsonTest {
    sealed interface Event {}

    sealed interface Transfer extends Event {}

    record Deposit(long cents) implements Transfer {}

    record Withdrawal(long cents) implements Transfer {}

    record Fee(String type, BigDecimal amount) implements Event {}

    record Opened() implements Event {}

    record Batch(List<Event> events) implements Event {}

    enum Status implements Event {
        FROZEN {}
    }

    interface Loan {
        record Opened(long limit) implements Event {}
    }

    record Fields(Event one, Optional<Event> maybe, Map<String, Set<Transfer>> sets) {}

    private static final JsonSerde<Event> EVENTS = JsonSerde.of(Event.class);
    private static final Fee FEE = new Fee("a", new BigDecimal("1.10"));

    @Test
    void everyMemberIsReadAsValueKeyAndField() {
        List<Event> events =
                List.of(new Deposit(5), new Withdrawal(5), FEE, new Opened(), new Loan.Opened(1), Status.FROZEN);
        for (Event event : events) {
            expectEqualCopies(EVENTS, event);
            expectEqualCopies(EVENTS, new Batch(List.of(event, event)));
            expectEqualCopies(
                    JsonSerde.of(Fields.class),
                    new Fields(event, Optional.of(event), Map.of("a", Set.of(new Deposit(1), new Withdrawal(1)))));
        }
    }

    private static <T> void expectEqualCopies(JsonSerde<T> serde, T value) {
        assertThat(read(serde, write(serde, value))).isEqualTo(value);
        assertThat(read(serde.forKeys(), write(serde.forKeys(), value))).isEqualTo(value);
    }

    @Test
    void aValueNamesItsClassAndAKeyOnlyIfItMust() {
        assertThat(write(EVENTS, FEE)).isEqualTo("{'@type':'Fee','type':'a','amount':1.10}");
        assertThat(write(EVENTS, new Loan.Opened(1))).isEqualTo("{'@type':'Loan.Opened','limit':1}");
        assertThat(write(EVENTS, Status.FROZEN)).isEqualTo("'FROZEN'");
        assertThat(write(EVENTS.forKeys(), FEE)).isEqualTo("{'type':'a','amount':1.10}");
        assertThat(write(EVENTS.forKeys(), new Deposit(5))).isEqualTo("{'@type':'Deposit','cents':5}");
    }

    @Test
    void aMemberIsAlsoConvertedByItsOwnClass() {
        assertThat(write(JsonSerde.of(Deposit.class), new Deposit(5))).isEqualTo("{'cents':5}");
        assertThat(read(JsonSerde.of(Fee.class), "{'@type':'Fee','type':'a'}")).isEqualTo(new Fee("a", null));
    }

    @Test
    void theNameMayComeLastOrBeMissingIfTheFieldsIdentifyTheClass() {
        assertThat(read(EVENTS, "{'amount':1.10,'type':'a','@type':'Fee'}")).isEqualTo(FEE);
        assertThat(read(EVENTS, "{'amount':1.10,'type':'a'}")).isEqualTo(FEE);
        assertThatThrownBy(() -> read(EVENTS, "{'cents':5}"))
                .hasMessageContainingAll("[cents] does not identify one class of Event", "\"@type\"", "Withdrawal");
        assertThatThrownBy(() -> read(EVENTS, "{'@type':'java.io.File'}"))
                .hasMessageContainingAll("java.io.File", "Withdrawal");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
    sealed interface Shape {}

    record Circle(int radius) implements Shape {}

    record Known(@JsonDeserialize(as = Deposit.class) Transfer transfer) {}

    @Test
    void annotationsKeepTheirFormat() {
        assertThat(write(JsonSerde.of(Shape.class), new Circle(1))).isEqualTo("{'kind':'circle','radius':1}");
        assertThat(read(JsonSerde.of(Known.class), "{'transfer':{'cents':5}}")).isEqualTo(new Known(new Deposit(5)));
    }

    private static <T> T read(Serde<T> serde, String json) {
        return serde.deserializer().deserialize("t", json.replace('\'', '"').getBytes(UTF_8));
    }

    private static <T> String write(Serde<T> serde, T value) {
        return new String(serde.serializer().serialize("t", value), UTF_8).replace('"', '\'');
    }
}
