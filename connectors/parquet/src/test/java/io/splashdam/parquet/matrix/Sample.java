package io.splashdam.parquet.matrix;

import io.splashdam.parquet.matrix.EveryType.Box;
import io.splashdam.parquet.matrix.EveryType.Deposit;
import io.splashdam.parquet.matrix.EveryType.Marker;
import io.splashdam.parquet.matrix.EveryType.Part;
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
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A row of the matrix. A row with an extreme value has no other value, so that one refusal does not hide another.
 *
 * @param field the field with the extreme value; empty for other rows
 * @param name such as {@code level=NaN}
 */
record Sample(String field, String name, EveryType row) {
    private static final int RANDOM_ROWS = 50;
    private static final int MAX_NAME_CHARS = 60;

    /** Returns a row of nulls, from which no type can be guessed, the extreme rows, and random rows. An id is its index. */
    static List<Sample> all(long seed) {
        List<Sample> all = new ArrayList<>();
        all.add(new Sample("", "nulls", with(0, "", null)));
        addNumbers(all);
        addTexts(all);
        addTimes(all);
        addNested(all);
        RandomValues random = new RandomValues(seed);
        for (int i = 0; i < RANDOM_ROWS; i++) {
            all.add(new Sample("", "random row " + all.size(), random.row(EveryType.class, all.size())));
        }
        return all;
    }

    private static void addNumbers(List<Sample> all) {
        add(all, "tiny", Byte.MIN_VALUE, Byte.MAX_VALUE);
        add(all, "small", Short.MIN_VALUE, Short.MAX_VALUE);
        add(all, "count", Integer.MIN_VALUE, Integer.MAX_VALUE);
        add(all, "large", Long.MIN_VALUE, Long.MAX_VALUE);
        add(all, "ratio", Float.NaN, Float.NEGATIVE_INFINITY, Float.MIN_VALUE, Float.MAX_VALUE, -0.0f);
        add(all, "level", Double.NaN, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
        add(all, "level", Double.MIN_VALUE, Double.MAX_VALUE, -0.0);
        for (String decimal : List.of("9.50", "0.00", "1E+3", "-1E-18", "0.33333333333333333333", "1E+30")) {
            add(all, "unitPrice", new BigDecimal(decimal));
        }
        add(all, "serial", BigInteger.valueOf(Long.MIN_VALUE), BigInteger.TWO.pow(64), BigInteger.TEN.pow(38));
    }

    private static void addTexts(List<Sample> all) {
        add(all, "letter", ' ', '"', '\uffff');
        add(all, "name", "", " ", "null", "007", "\\.", "{\"a\":1}", "\"a\"", "a\0b", "\ud83d", "x".repeat(70_000));
        add(all, "note", Optional.of(""), Optional.of("[1]"));
        add(all, "uuid", new UUID(0, 0), new UUID(-1, -1));
        add(all, "bytes", new byte[0], new byte[] {0, -1, 62});
    }

    /** A column of Parquet has either nanoseconds or the years beyond 1677 to 2262, whichever it gets first. */
    private static void addTimes(List<Sample> all) {
        add(all, "createdAt", Instant.parse("0001-01-01T00:00:00Z"), Instant.parse("9999-12-31T23:59:59.999999Z"));
        add(all, "createdAt", Instant.parse("2027-01-02T10:00:00.123456789Z"), Instant.MIN, Instant.MAX);
        add(all, "createdAt", Instant.parse("-0043-03-15T12:00:00Z"), Instant.parse("+12000-01-01T00:00:00Z"));
        add(all, "day", LocalDate.of(1, 1, 1), LocalDate.of(1582, 10, 10), LocalDate.of(9999, 12, 31));
        add(all, "day", LocalDate.of(0, 2, 29), LocalDate.of(12_000, 1, 1), LocalDate.MAX);
        add(all, "time", LocalTime.MIDNIGHT, LocalTime.MAX);
        add(
                all,
                "local",
                LocalDateTime.parse("1969-12-31T23:59:59.123456789"),
                LocalDateTime.parse("9999-12-31T00:00"));
        add(all, "shifted", OffsetDateTime.MIN, OffsetDateTime.MAX);
        add(all, "opens", OffsetTime.MIN, OffsetTime.MAX);
        ZonedDateTime twice = ZonedDateTime.parse("2027-10-31T02:30+02:00[Europe/Oslo]");
        add(all, "zoned", twice, twice.withLaterOffsetAtOverlap());
        add(all, "duration", Duration.ofNanos(-1), Duration.ofSeconds(Long.MAX_VALUE, 999_999_999));
        add(all, "period", Period.ZERO, Period.of(Integer.MIN_VALUE, 13, Integer.MAX_VALUE));
        add(all, "year", Year.of(1), Year.of(Year.MIN_VALUE), Year.of(Year.MAX_VALUE));
        add(all, "billed", YearMonth.of(1, 1), YearMonth.of(Year.MAX_VALUE, 12));
        add(all, "birthday", MonthDay.of(2, 29));
        add(all, "shift", ZoneOffset.MIN, ZoneOffset.ofTotalSeconds(1));
    }

    private static void addNested(List<Sample> all) {
        BigDecimal precise = new BigDecimal("0.123456789012345678901230");
        Part part = new Part("", precise, Double.NaN, new byte[0], Optional.of(Instant.MAX));
        add(all, "part", part, new Part("a\0b", null, null, null, Optional.empty()));
        add(all, "box", new Box<>(null), new Box<>(part));
        add(all, "event", Marker.START, new Deposit(0, precise));
        add(all, "events", List.of(), List.of(Marker.END));
        add(all, "counts", Map.of(), Map.of("", Long.MIN_VALUE), Map.of("@type", 1L));
        add(all, "lastEvent", Optional.of(Marker.END));
    }

    private static void add(List<Sample> all, String field, Object... values) {
        for (Object value : values) {
            String name = field + "=" + Contents.of(value, true);
            String shown = name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
            all.add(new Sample(field, shown, with(all.size(), field, value)));
        }
    }

    private static EveryType with(int id, String field, Object value) {
        Map<String, Object> values = value == null ? Map.of("id", id) : Map.of("id", id, field, value);
        return RandomValues.create(
                EveryType.class,
                part -> values.getOrDefault(
                        part.getName(), part.getType() == Optional.class ? Optional.empty() : null));
    }
}
