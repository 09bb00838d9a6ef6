package io.splashdam.parquet.matrix;

import static java.util.Map.entry;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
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
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates values of any declared type from a seed. They are ordinary, so no target may refuse or change them. */
final class RandomValues {
    private static final int MAX_ELEMENTS = 3;
    private static final List<String> PIECES = List.of(
            "a",
            "Z",
            "7",
            "007",
            "1e5",
            "-",
            " ",
            ",",
            ";",
            "\"",
            "'",
            "\\",
            "\\x00",
            "\\N",
            "\n",
            "\r\n",
            "\r",
            "\t",
            "{",
            "}",
            "[",
            "]",
            "null",
            "NaN",
            "true",
            "2027-01-02",
            "é",
            "日本",
            "😀",
            "\u2028",
            "\ufeff",
            "\u0001");
    private static final List<String> ZONES = List.of("Z", "UTC", "+05:45", "Europe/Oslo", "America/St_Johns");

    private final Random random;
    private final Map<Class<?>, Supplier<Object>> scalars;

    RandomValues(long seed) {
        random = new Random(seed);
        scalars = Map.ofEntries(
                entry(Boolean.class, random::nextBoolean),
                entry(boolean.class, random::nextBoolean),
                entry(Byte.class, () -> (byte) random.nextInt()),
                entry(byte.class, () -> (byte) random.nextInt()),
                entry(Short.class, () -> (short) random.nextInt()),
                entry(Integer.class, random::nextInt),
                entry(int.class, random::nextInt),
                entry(Long.class, this::anyLong),
                entry(long.class, this::anyLong),
                entry(Float.class, () -> (float) Math.scalb(random.nextGaussian(), random.nextInt(-100, 100))),
                entry(Double.class, this::anyDouble),
                entry(double.class, this::anyDouble),
                entry(
                        BigDecimal.class,
                        () -> BigDecimal.valueOf(anyLong() % 1_000_000_000_000_000L, random.nextInt(19))),
                entry(BigInteger.class, () -> BigInteger.valueOf(anyLong())),
                entry(Character.class, () -> (char) random.nextInt(1, 256)),
                entry(String.class, () -> String.join("", some(() -> oneOf(PIECES)))),
                entry(UUID.class, () -> new UUID(random.nextLong(), random.nextLong())),
                entry(Instant.class, () -> time().toInstant()),
                entry(LocalDate.class, () -> time().toLocalDate()),
                entry(LocalTime.class, () -> time().toLocalTime()),
                entry(LocalDateTime.class, () -> time().toLocalDateTime()),
                entry(OffsetDateTime.class, () -> time().toOffsetDateTime()),
                entry(OffsetTime.class, () -> time().toOffsetDateTime().toOffsetTime()),
                entry(ZonedDateTime.class, this::time),
                entry(Duration.class, () -> Duration.ofNanos(anyLong())),
                entry(Period.class, () -> Period.between(time().toLocalDate(), time().toLocalDate())),
                entry(Year.class, () -> Year.from(time())),
                entry(YearMonth.class, () -> YearMonth.from(time())),
                entry(MonthDay.class, () -> MonthDay.from(time())),
                entry(ZoneId.class, () -> time().getZone()),
                entry(ZoneOffset.class, () -> time().getOffset()));
    }

    /** Creates a record with the value that a function returns for each component. */
    static <T> T create(Class<T> type, Function<RecordComponent, Object> values) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            Constructor<T> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            return constructor.newInstance(Arrays.stream(components).map(values).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a record, or a member of a sealed type, that has the given id. */
    <T> T row(Class<T> type, int id) {
        Class<?> member = type.isSealed() ? oneOf(List.of(type.getPermittedSubclasses())) : type;
        return type.cast(
                create(member, part -> part.getName().equals("id") ? id : orNull(part.getGenericType(), null)));
    }

    /** Returns a record whose own components are not null. */
    <T> T key(Class<T> type) {
        return create(type, part -> next(part.getGenericType(), null));
    }

    private Object orNull(Type type, Type variable) {
        boolean isNullable = !raw(type).isPrimitive() && raw(type) != Optional.class;
        return isNullable && random.nextInt(6) == 0 ? null : next(type, variable);
    }

    /** @param variable the argument for the type variable of the enclosing record */
    private Object next(Type type, Type variable) {
        if (type instanceof TypeVariable<?>) {
            return next(variable, null);
        }
        Class<?> raw = raw(type);
        Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[1];
        if (scalars.containsKey(raw)) {
            return scalars.get(raw).get();
        } else if (raw.isEnum()) {
            return oneOf(List.of(raw.getEnumConstants()));
        } else if (raw.isSealed()) {
            return next(oneOf(List.of(raw.getPermittedSubclasses())), null);
        } else if (raw.isRecord()) {
            return create(raw, part -> orNull(part.getGenericType(), arguments[0]));
        }
        return raw.isArray() ? array(raw.getComponentType()) : container(raw, arguments);
    }

    private Object container(Class<?> raw, Type[] arguments) {
        if (raw == Optional.class) {
            return Optional.ofNullable(orNull(arguments[0], null));
        } else if (raw == List.class) {
            return some(() -> orNull(arguments[0], null));
        } else if (raw == Set.class) {
            return new HashSet<>(some(() -> next(arguments[0], null)));
        }
        Map<Object, Object> map = new HashMap<>();
        some(() -> next(arguments[0], null)).forEach(key -> map.put(key, orNull(arguments[1], null)));
        return map;
    }

    private Object array(Class<?> element) {
        Object array = Array.newInstance(element, random.nextInt(MAX_ELEMENTS + 1));
        for (int i = 0; i < Array.getLength(array); i++) {
            Array.set(array, i, next(element, null));
        }
        return array;
    }

    private static Class<?> raw(Type type) {
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        return type instanceof Class<?> plain ? plain : Object.class;
    }

    private long anyLong() {
        return random.nextLong() >> random.nextInt(Long.SIZE);
    }

    private double anyDouble() {
        return Math.scalb(random.nextGaussian(), random.nextInt(-80, 80));
    }

    /** Returns a time between 1900 and 2200, in whole minutes, seconds, milliseconds or microseconds. */
    private ZonedDateTime time() {
        long unit = oneOf(List.of(60_000_000L, 1_000_000L, 1_000L, 1L));
        long micros = random.nextLong(-2_200_000_000_000_000L, 7_200_000_000_000_000L) / unit * unit;
        return Instant.EPOCH.plusNanos(micros * 1_000).atZone(ZoneId.of(oneOf(ZONES)));
    }

    private <T> List<T> some(Supplier<T> element) {
        return new ArrayList<>(
                Stream.generate(element).limit(random.nextInt(MAX_ELEMENTS + 1)).toList());
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
