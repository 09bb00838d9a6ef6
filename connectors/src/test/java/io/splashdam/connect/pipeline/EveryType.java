package io.splashdam.connect.pipeline;

import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.assertj.core.api.Assertions;

/** Has a component of each type that connectors support. */
@SuppressWarnings("ArrayRecordComponent")
public record EveryType(
        int id,
        Boolean paid,
        Short small,
        Long large,
        Float ratio,
        Double level,
        BigDecimal unitPrice,
        BigInteger serial,
        String name,
        Month month,
        UUID uuid,
        byte[] bytes,
        Instant at,
        LocalDate day,
        LocalTime time,
        LocalDateTime local,
        OffsetDateTime shifted,
        ZonedDateTime zoned,
        Duration duration,
        Part part,
        List<Part> parts,
        Map<String, Long> counts,
        Optional<Long> maybe) {
    public record Part(String name, BigDecimal price) {}

    /** Returns the JSON of {@link #rows}. */
    public static List<String> lines() {
        return rows().stream()
                .map(row -> new String(
                        JsonSerde.of(EveryType.class).serializer().serialize("", row), StandardCharsets.UTF_8))
                .toList();
    }

    /** Checks that JSON objects are read as {@link #rows}. A column does not keep the scale of a decimal. */
    public static void assertRows(List<String> objects) {
        List<EveryType> read = objects.stream()
                .map(json -> JsonSerde.of(EveryType.class)
                        .deserializer()
                        .deserialize("", json.getBytes(StandardCharsets.UTF_8)))
                .toList();
        Assertions.assertThat(read)
                .usingRecursiveComparison()
                .withComparatorForType(Comparator.nullsFirst(BigDecimal::compareTo), BigDecimal.class)
                .withComparatorForType(Comparator.nullsFirst(Float::compareTo), Float.class)
                .withComparatorForType(Comparator.nullsFirst(Double::compareTo), Double.class)
                .isEqualTo(rows());
    }

    /** Returns a row of nulls, from which no type can be guessed, and rows with low and high values. */
    public static List<EveryType> rows() {
        Part part = new Part("a \"b\", c", new BigDecimal("0.12345678901234567890123"));
        return List.of(
                new EveryType(
                        0,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        Optional.empty()),
                new EveryType(
                        1,
                        false,
                        Short.MIN_VALUE,
                        Long.MIN_VALUE,
                        Float.NaN,
                        Double.NEGATIVE_INFINITY,
                        new BigDecimal("-0.000000000000000001"),
                        BigInteger.valueOf(Long.MIN_VALUE),
                        "2027-01-02",
                        Month.JANUARY,
                        new UUID(0, 0),
                        new byte[0],
                        Instant.parse("0001-01-01T00:00:00Z"),
                        LocalDate.of(1, 1, 1),
                        LocalTime.MIDNIGHT,
                        LocalDateTime.parse("1969-12-31T23:59:59.999999"),
                        OffsetDateTime.parse("2027-01-02T10:00:00Z"),
                        ZonedDateTime.parse("2027-01-02T10:00:00Z"),
                        Duration.ofNanos(-1),
                        new Part(null, null),
                        List.of(),
                        Map.of(),
                        Optional.of(0L)),
                new EveryType(
                        2,
                        true,
                        Short.MAX_VALUE,
                        Long.MAX_VALUE,
                        Float.MAX_VALUE,
                        Double.MIN_VALUE,
                        new BigDecimal("1234567890123.45"),
                        BigInteger.valueOf(Long.MAX_VALUE),
                        "[\"😀\",\n\\x00]",
                        Month.DECEMBER,
                        new UUID(-1, -1),
                        new byte[] {0, -1, 62},
                        Instant.parse("9999-12-31T23:59:59.999999Z"),
                        LocalDate.of(9999, 12, 31),
                        LocalTime.parse("23:59:59.999999"),
                        LocalDateTime.parse("2027-03-28T02:30:00"),
                        OffsetDateTime.parse("2027-01-02T10:00:00.123456789+05:45"),
                        ZonedDateTime.parse("2027-10-31T02:30:00+01:00[Europe/Oslo]"),
                        Duration.ofSeconds(Long.MAX_VALUE, 999_999_999),
                        part,
                        List.of(part, part),
                        Map.of("a", Long.MAX_VALUE),
                        Optional.of(Long.MAX_VALUE)));
    }
}
