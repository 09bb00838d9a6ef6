package io.splashdam.streams.serde;

import static java.lang.invoke.MethodType.methodType;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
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
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates scalars, records and containers, of which many have extreme values. */
record RandomValues(Random random) {
    Object of(Type declared) {
        if (declared instanceof ParameterizedType container) {
            return container(
                    container.getRawType(),
                    List.of(container.getActualTypeArguments()).getLast());
        }
        Class<?> type = methodType((Class<?>) declared).wrap().returnType();
        if (type.isEnum()) {
            return oneOf(type.getEnumConstants());
        }
        return type.isRecord() ? record(type) : scalar(type.getSimpleName());
    }

    private Object container(Type type, Type content) {
        if (type == Optional.class) {
            return Optional.ofNullable(orNull(content));
        }
        List<Object> elements =
                Stream.generate(() -> orNull(content)).limit(random.nextInt(3)).toList();
        if (type == Map.class) {
            Map<String, Object> map = new LinkedHashMap<>();
            elements.forEach(element -> map.put(oneOf("b", "a", "é", text()), element));
            return map;
        }
        return type == Set.class ? new LinkedHashSet<>(elements) : elements;
    }

    private Object orNull(Type declared) {
        return random.nextInt(8) == 0 ? null : of(declared);
    }

    private Object record(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(Stream.of(components)
                    .map(each ->
                            !each.getType().isPrimitive() && random.nextInt(8) == 0 ? null : of(each.getGenericType()))
                    .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private Object scalar(String type) {
        return switch (type) {
            case "Boolean" -> random.nextBoolean();
            case "Character" -> character();
            case "Byte" -> (byte) random.nextInt();
            case "Short" -> (short) between(Short.MIN_VALUE, Short.MAX_VALUE);
            case "Integer" -> integer();
            case "Long" -> number();
            case "Float" -> oneOf(Float.intBitsToFloat(integer()), number() / 100f, Float.NaN, -1 / 0f, 7.038531e-26f);
            case "Double" -> oneOf(Double.longBitsToDouble(number()), number() / 100.0, Double.NaN, 1 / 0.0, 2e23);
            case "String" -> oneOf(text(), text(), text(), oneOf("", " ", "null", "NaN", "\ud83d\ude00"));
            case "BigInteger" -> bigInteger();
            case "BigDecimal" -> new BigDecimal(bigInteger(), oneOf(0, 2, (int) between(-400, 400), integer()));
            case "UUID" -> new UUID(number(), number());
            case "Instant" -> instant();
            case "LocalDate" -> date();
            case "LocalTime" -> time();
            case "LocalDateTime" -> LocalDateTime.of(date(), time());
            case "OffsetTime" -> OffsetTime.of(time(), offset());
            case "OffsetDateTime" -> OffsetDateTime.of(date(), time(), offset());
            case "MonthDay" -> MonthDay.from(date());
            case "Duration" -> Duration.ofSeconds(number(), nanos());
            case "Period" -> Period.of(integer(), integer(), integer());
            case "ZoneOffset" -> offset();
            default -> throw new IllegalArgumentException(type);
        };
    }

    Instant instant() {
        long any = between(Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond());
        // The years from 0 to 9999 have four digits.
        long common = between(-62_167_219_200L, 253_402_300_799L) + random.nextInt(-1, 2);
        return Instant.ofEpochSecond(oneOf(any, common, random.nextLong(4_000_000_000L)), nanos());
    }

    private LocalDate date() {
        return LocalDate.ofEpochDay(between(LocalDate.MIN.toEpochDay(), LocalDate.MAX.toEpochDay()));
    }

    private LocalTime time() {
        return LocalTime.ofSecondOfDay(between(0, 86_399)).withNano(nanos());
    }

    private int nanos() {
        int unit = (int) Math.pow(10, random.nextInt(10));
        return (int) between(0, 999_999_999) / unit * unit;
    }

    private ZoneOffset offset() {
        return ZoneOffset.ofTotalSeconds((int) between(-18 * 3600, 18 * 3600));
    }

    private BigInteger bigInteger() {
        return new BigInteger(oneOf(0, 8, 64, 1200, 4000), random).multiply(BigInteger.valueOf(oneOf(-1, 1)));
    }

    private String text() {
        return Stream.generate(this::character)
                .limit(random.nextInt(12))
                .collect(StringBuilder::new, StringBuilder::append, StringBuilder::append)
                .toString();
    }

    private char character() {
        return (char) (int) oneOf(random.nextInt(0x80), random.nextInt(0x10000), random.nextInt(0xd800, 0xe000), 0x20);
    }

    private int integer() {
        return (int) between(Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private long number() {
        return between(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private long between(long min, long max) {
        return oneOf(min, max, 0L, random.nextLong(min, max), random.nextLong(min, max) >> random.nextInt(64));
    }

    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
