package io.splashdam.streams.engine.changes;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Has an object for each rule of Jackson that decides stored bytes. The names of the classes are stored too. */
final class StoredSamples {
    private static final Instant TIME = Instant.parse("2026-03-04T05:06:00.120Z");
    private static final ZonedDateTime ZONED = ZonedDateTime.parse("2026-03-04T05:06+01:00[Europe/Berlin]");
    private static final String TEXT = "a/b \"\\ \t \u0001 \u007f ä € \u2028 😀";
    private static final String TREE = "{\"z\":1.50,\"a\":[1e2,10000000000,null,\"😀\"],\"m\":{\"y\":true,\"x\":0.1}}";

    record Sample(Class<?> type, Object value) {}

    private StoredSamples() {}

    static List<Sample> all() {
        List<Sample> all = new ArrayList<>();
        for (Object value : List.of(
                new Flat("z", 1, 2L, 0.1, true, new BigDecimal("7.50"), Level.HIGH, TIME),
                new Texts(TEXT, 'ä', new char[] {'a'}, new byte[] {-1, -2, 3}, Map.of(TEXT, TEXT)),
                new Numbers((byte) -1, (short) 2, 1.1f, 2e23, Double.NaN, -0.0, new BigDecimal("1E+3"), BigInteger.TEN),
                new Times(
                        ZONED,
                        ZONED.toOffsetDateTime(),
                        ZONED.toLocalDateTime(),
                        ZONED.toLocalTime(),
                        ZONED.toOffsetDateTime().toOffsetTime(),
                        Duration.ofMillis(1500),
                        Period.ofDays(2)),
                new Days(
                        ZONED.toLocalDate(),
                        Year.of(2026),
                        YearMonth.of(2026, 3),
                        MonthDay.of(3, 4),
                        Month.MARCH,
                        DayOfWeek.MONDAY,
                        ZONED.getZone(),
                        ZoneOffset.UTC),
                new OldTimes(Date.from(TIME), Timestamp.from(TIME), new java.sql.Date(0), Date.from(TIME)),
                new OfJdk(
                        Locale.GERMANY,
                        new UUID(1, 2),
                        URI.create("a:b/c"),
                        Currency.getInstance("EUR"),
                        TimeZone.getTimeZone("UTC"),
                        StandardCharsets.UTF_8),
                new Mutable(new AtomicLong(3), ByteBuffer.wrap(new byte[] {1}), new StringBuilder("a")),
                new MapKeys(
                        Map.of(ZONED, 1),
                        Map.of(TIME, 2),
                        Map.of(Month.MAY, 3),
                        Map.of(Level.LOW, 4),
                        Map.of(Locale.GERMANY, 5),
                        Map.of(Date.from(TIME), 6),
                        Map.of(ZONED.toLocalDateTime(), 7)),
                new Containers(
                        new LinkedHashSet<>(List.of("b", "a")),
                        new TreeMap<>(Map.of(10, 1L, 9, 2L)),
                        new TreeSet<>(Set.of(10, 9)),
                        EnumSet.allOf(Level.class),
                        new int[] {2, 1},
                        new AbstractMap.SimpleEntry<>("k", 1)),
                new Optionals(
                        Optional.of("a"), Optional.empty(), Optional.of(new Deposit(1)), List.of(Optional.of(2L))),
                new Sparse(null, Optional.empty(), Optional.empty(), List.of(), 1),
                new Formatted(LocalDate.of(2026, 3, 4), Optional.of(LocalDate.of(2026, 3, 4)), 5, 6),
                new Renamed(1, 2, 3),
                new Ordered(1, 2, 3),
                new SnakeCase("a", "b", true),
                new Computed(2, true),
                new Wrapped(new Code("a"), new Deposit(2), 3),
                new Events(List.of(new Deposit(1), new Withdrawal(1), new Note("a"), Step.OPEN), new Circle(2)),
                new Page<>(new Deposit(1), List.of(new Note("a")), Map.of("k", new Circle(1))),
                new WithTree(tree(JsonNode.class), tree(ObjectNode.class), null),
                new PageOfTrees(new Page<>(tree(JsonNode.class), List.of(), Map.of())),
                new Bean(),
                new Created(1, 2),
                new WithoutSetters().fill(),
                new WithAnyField().set("z", 1).set("a", 2),
                new WithText(new OfText("a")),
                new Empty(),
                Level.HIGH,
                Month.MARCH,
                Locale.GERMANY,
                new BigDecimal("7.50"))) {
            all.add(new Sample(value.getClass(), value));
        }
        all.add(new Sample(Event.class, new Note("a")));
        all.add(new Sample(Shape.class, new Circle(1)));
        all.add(new Sample(JsonNode.class, tree(JsonNode.class)));
        all.add(new Sample(ObjectNode.class, tree(ObjectNode.class)));
        all.add(new Sample(Object.class, List.of(new Deposit(1), Map.of("k", Month.MAY), Optional.of(TIME))));
        return all;
    }

    private static <T> T tree(Class<T> type) {
        return JsonSerde.of(type).deserializer().deserialize("", TREE.getBytes(StandardCharsets.UTF_8));
    }

    enum Level {
        LOW,
        HIGH;

        @Override
        public String toString() {
            return "level " + ordinal();
        }
    }

    record Flat(String z, int y, Long x, double w, boolean isV, BigDecimal u, Level t, Instant s) {}

    record Texts(String text, char letter, char[] letters, byte[] bytes, Map<String, String> map) {}

    record Numbers(byte b, short s, float f, double large, double nan, double zero, BigDecimal d, BigInteger i) {}

    record Times(
            ZonedDateTime zoned,
            OffsetDateTime offset,
            LocalDateTime local,
            LocalTime time,
            OffsetTime offsetTime,
            Duration duration,
            Period period) {}

    record Days(
            LocalDate date,
            Year year,
            YearMonth yearMonth,
            MonthDay monthDay,
            Month month,
            DayOfWeek day,
            ZoneId zone,
            ZoneOffset offset) {}

    record OldTimes(
            Date date,
            Timestamp stamp,
            java.sql.Date day,
            @JsonFormat(shape = JsonFormat.Shape.STRING) Date text) {}

    record OfJdk(Locale locale, UUID id, URI uri, Currency currency, TimeZone zone, Charset charset) {}

    record Mutable(AtomicLong count, ByteBuffer bytes, StringBuilder text) {}

    record MapKeys(
            Map<ZonedDateTime, Integer> zoned,
            Map<Instant, Integer> instants,
            Map<Month, Integer> months,
            Map<Level, Integer> levels,
            Map<Locale, Integer> locales,
            Map<Date, Integer> dates,
            Map<LocalDateTime, Integer> times) {}

    record Containers(
            Set<String> set,
            TreeMap<Integer, Long> map,
            TreeSet<Integer> sorted,
            EnumSet<Level> levels,
            int[] array,
            Map.Entry<String, Integer> entry) {}

    record Optionals(Optional<String> text, Optional<Long> none, Optional<Event> event, List<Optional<Long>> list) {}

    record Sparse(
            @JsonInclude(JsonInclude.Include.NON_NULL) String text,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> absent,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<String> empty,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> list,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int count) {}

    record Formatted(
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate date,
            @JsonFormat(pattern = "dd.MM.yyyy") Optional<LocalDate> optional,
            @JsonFormat(shape = JsonFormat.Shape.STRING) long number,
            @JsonSerialize(using = ToStringSerializer.class) long own) {}

    record Renamed(
            @JsonProperty("zz") int c,
            int b,
            @JsonProperty("aa") int a) {}

    @JsonPropertyOrder({"b"})
    record Ordered(int c, int b, int a) {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record SnakeCase(String unitPrice, String baseURL, boolean isOpen) {}

    record Computed(int amount, boolean open) {
        public int getAmount() {
            return 100 * amount;
        }

        public String getURL() {
            return "u";
        }
    }

    record Code(@JsonValue String text) {}

    record Wrapped(Code code, @JsonUnwrapped(prefix = "d_") Deposit deposit, int after) {}

    sealed interface Event {}

    record Deposit(long cents) implements Event {}

    record Withdrawal(long cents) implements Event {}

    record Note(String text) implements Event {}

    enum Step implements Event {
        OPEN
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
    interface Shape {}

    record Circle(int radius) implements Shape {}

    record Events(List<Event> events, Shape shape) {}

    record Page<T>(T first, List<T> rest, Map<String, T> named) {}

    record WithTree(JsonNode any, ObjectNode object, JsonNode none) {}

    record PageOfTrees(Page<JsonNode> page) {}

    record Empty() {}

    static final class Bean {
        public int z = 1;

        @JsonProperty("renamed")
        public int y = 2;

        private String url = "u";
        private int xCoordinate = 3;
        private int eTag = 4;
        private boolean active = true;
        public int a = 5;

        public String getURL() {
            return url;
        }

        public void setURL(String url) {
            this.url = url;
        }

        public int getXCoordinate() {
            return xCoordinate;
        }

        public void setXCoordinate(int value) {
            xCoordinate = value;
        }

        public int geteTag() {
            return eTag;
        }

        public boolean isActive() {
            return active;
        }
    }

    static final class Created {
        public int z = 3;
        public final int a;
        public final int b;

        @JsonCreator
        Created(@JsonProperty("b") int b, @JsonProperty("a") int a) {
            this.a = a;
            this.b = b;
        }
    }

    static final class WithoutSetters {
        private final List<String> items = new ArrayList<>();
        private int count;

        WithoutSetters() {}

        public WithoutSetters(int count, List<String> items) {
            throw new IllegalStateException("Expected Jackson to call the other constructor, but got " + count + items);
        }

        WithoutSetters fill() {
            items.add("a");
            count++;
            return this;
        }

        public List<String> getItems() {
            return items;
        }

        public int getCount() {
            return count;
        }
    }

    static final class WithAnyField {
        private final Map<String, Object> others = new LinkedHashMap<>();
        public int m = 1;

        @JsonAnySetter
        WithAnyField set(String name, Object value) {
            others.put(name, value);
            return this;
        }

        @JsonAnyGetter
        Map<String, Object> others() {
            return others;
        }
    }

    record WithText(OfText text) {}

    static final class OfText {
        @JsonValue
        private final String text;

        private OfText(String text) {
            this.text = text;
        }
    }
}
