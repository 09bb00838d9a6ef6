package io.splashdam.streams.serde;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;

/** Verifies that a {@link JsonSerde} lets the engine keep only objects that their JSON would reproduce. */
class RoundTripTest {
    enum Status {
        OPEN,
        @JsonProperty("paid")
        PAID,
        LOST {
            @Override
            public String toString() {
                return "OPEN";
            }
        }
    }

    record Primitives(boolean isOn, char c, byte b, short s, int i, long l, float f, double d) {}

    record Scalars(String text, Status status, BigInteger integer, BigDecimal decimal, UUID id, Double boxed) {}

    record Times(
            Instant instant,
            LocalDate date,
            LocalTime time,
            LocalDateTime dateTime,
            OffsetTime offsetTime,
            OffsetDateTime offsetDateTime,
            MonthDay day,
            Duration duration,
            Period period,
            ZoneOffset offset) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Nested(
            @JsonAlias("old") Primitives firstPart,
            @JsonProperty("second") Primitives secondPart,
            Scalars scalars) {}

    private record Single(String text) {}

    @Test
    void whatMayBeKeptIsReadAsItWasWritten() {
        long seed = Long.getLong("seed", 1);
        RandomValues values = new RandomValues(new Random(seed));
        Stream<Class<?>> records = Stream.of(Primitives.class, Scalars.class, Times.class, Nested.class, Single.class);
        records.flatMap(type -> Stream.concat(
                        Stream.of(type), Stream.of(type.getRecordComponents()).map(RecordComponent::getType)))
                .distinct()
                .forEach(type -> expectRoundTrips(type, values, "-Dseed=" + seed + ", " + type));
    }

    @SuppressWarnings("unchecked")
    private static <T> void expectRoundTrips(Class<T> type, RandomValues values, String run) {
        JsonSerde<T> serde = JsonSerde.of(type);
        assertThat(codec(serde).whyConverted()).as(run).isNull();
        int rounds = Integer.getInteger("rounds", 300);
        List<Object> kept = Stream.generate(() -> values.of(type))
                .limit(rounds)
                .filter(codec(serde)::canKeep)
                .toList();
        assertThat(kept).as(run).hasSizeGreaterThan(rounds / 5);
        for (Object value : kept) {
            byte[] bytes = serde.serializer().serialize("t", (T) value);
            assertThat(bytes).as(run).hasSizeLessThan(codec(serde).maxKeptBytes(value.getClass()));
            assertThat((Object) serde.deserializer().deserialize("t", bytes))
                    .as(run)
                    .isEqualTo(value);
        }
        assertThat(codec(serde).canKeep(new Object())).isFalse();
    }

    enum Ambiguous {
        A,
        B;

        @JsonValue
        String code() {
            return "x";
        }
    }

    @Test
    void typesThatCanChangeAreConverted() {
        record Items(List<String> items) {}
        record Outer(long id, Items inner) {}
        record Bytes(byte[] data) {}
        record Any(Object any) {}
        record Generic<T>(T item) {}
        record Open(CharSequence text) {}
        record Chain(Chain next) {}
        record Dated(YearMonth month) {}
        record Coded(Ambiguous code) {}

        converted(Outer.class, "the component items of Items has the type List<String>, which may be mutable");
        converted(Bytes.class, "data of Bytes has the type byte[]");
        converted(Any.class, "any of Any has the type Object");
        converted(Generic.class, "item of Generic has the type T");
        converted(Open.class, "text of Open has the type CharSequence");
        converted(Chain.class, "next of Chain is recursive");
        converted(Dated.class, "month of Dated has the type YearMonth, which JSON may not preserve");
        converted(Coded.class, "which is read as another constant");
        converted(StringBuilder.class, "the value has the type StringBuilder");
        assertThat(codec(JsonSerde.of(Single.class, JsonSerde.newMapper())).whyConverted())
                .contains("mapper");
        assertThat(codec(JsonSerde.of(Single.class, JsonSerde.newMapper())).canKeep(new Single("")))
                .isFalse();
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    interface Typed {}

    @Retention(RetentionPolicy.RUNTIME)
    @JacksonAnnotationsInside
    @JsonIgnore
    @interface Secret {}

    @Test
    void recordsThatJacksonTreatsSpeciallyAreConverted() {
        record Ignored(long id, @JsonIgnore String note) {}
        record Bundled(long id, @Secret String note) {}
        record ReadOnly(
                long id,

                @JsonProperty(access = JsonProperty.Access.READ_ONLY)
                String note) {}
        @JsonIgnoreProperties("note")
        record Listed(long id, String note) {}
        record Subtype(long id) implements Typed {}
        record Clash(String a, @JsonAlias("a") String b) {}
        record Average(long sum, long count) {
            public long getAverage() {
                return sum / count;
            }
        }
        record Created(String a, String b) {
            Created(@JsonProperty("a") String a) {
                this(a, "");
            }
        }
        record Lenient(long id) {
            @Override
            public boolean equals(Object other) {
                return other instanceof Lenient;
            }

            @Override
            public int hashCode() {
                return 0;
            }
        }

        converted(Ignored.class, "note of Ignored has @JsonIgnore");
        converted(Bundled.class, "note of Bundled has @Secret");
        converted(ReadOnly.class, "note of ReadOnly has @JsonProperty");
        converted(Listed.class, "Listed has @JsonIgnoreProperties");
        converted(Subtype.class, "Subtype has @JsonTypeInfo");
        converted(Clash.class, "Jackson does not convert Clash by its components");
        converted(Average.class, "Jackson also writes getAverage() of Average");
        converted(Created.class, "Jackson does not convert Created by its components");
        converted(Lenient.class, "Lenient overrides equals");
    }

    @Test
    void aRecordIsKeptOnlyIfItsConstructorAndAccessorsReproduceIt() {
        record Trimmed(String name) {
            Trimmed {
                name = Objects.requireNonNull(name).trim();
            }
        }
        record Cents(long amount) {
            Cents {
                amount *= 100;
            }
        }
        record Price(Cents cents) {}
        record Upper(String name) {
            @Override
            public String name() {
                return name.toUpperCase(Locale.ROOT);
            }
        }

        assertThat(canKeep(new Trimmed(" a "))).isTrue();
        assertThat(canKeep(new Price(new Cents(1)))).isFalse();
        assertThat(canKeep(new Upper("A"))).isTrue();
        assertThat(canKeep(new Upper("a"))).isFalse();
        assertThat(canKeep(new Upper(null))).isFalse();
    }

    @Test
    @SuppressWarnings("serial")
    void valuesThatJacksonWouldNotReadAreNotKept() {
        record Amount(BigDecimal amount) {}

        assertThat(canKeep(new Single("x".repeat(20_000_001)))).isFalse();
        assertThat(canKeep(new Amount(new BigDecimal("1.01").pow(600)))).isFalse();
        assertThat(canKeep(new Amount(new BigDecimal(1) {}))).isFalse();
        assertThat(canKeep(new Amount(new BigDecimal("1.10")))).isTrue();
    }

    private static boolean canKeep(Object value) {
        return codec(JsonSerde.of(value.getClass())).canKeep(value);
    }

    private static void converted(Class<?> type, String reason) {
        assertThat(codec(JsonSerde.of(type)).whyConverted()).contains(reason);
    }

    private static <T> Codec<T> codec(JsonSerde<T> serde) {
        return Codecs.forStore(serde, "");
    }
}
