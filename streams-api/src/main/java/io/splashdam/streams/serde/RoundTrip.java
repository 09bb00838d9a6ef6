package io.splashdam.streams.serde;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Decides whether the objects of a class are deeply immutable, and are read from their JSON as they were written. The
 * class decides most of this. Each object must also be within Jackson's limits. If the constructor or an accessor of a
 * record has {@linkplain RecordCode code of its own}, the record must equal a copy that they make. Thread-safe.
 *
 * @param obstacle why no object passes the test, or null
 * @param test returns true for the objects that are preserved
 */
record RoundTrip(@Nullable String obstacle, Predicate<Object> test) {
    // Jackson writes longer strings and numbers than it reads. These limits are well below its own. Longer strings
    // could also fill the heap, because the size of kept objects is only estimated.
    private static final int MAX_CHARACTERS = 10_000;
    private static final int MAX_DIGITS = 400;

    /** Is enough for the longest number or time, with its name and the name of its class. */
    private static final int MAX_FIELD_BYTES = 3 * MAX_DIGITS;

    private static final int ESCAPE_BYTES = 6;

    /** A YearMonth after 9999 cannot be read, and the meaning of a zone's name depends on the JDK. */
    private static final Set<Class<?>> ALWAYS_PRESERVED = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            UUID.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            MonthDay.class,
            Duration.class,
            Period.class,
            ZoneOffset.class);

    /** Ends the examination of a class or an object. */
    @SuppressWarnings("serial")
    private static final class Obstacle extends Exception {
        Obstacle(String reason) {
            super(reason, null, false, false);
        }
    }

    static RoundTrip never(@Nullable String obstacle) {
        return new RoundTrip(obstacle, value -> false);
    }

    /**
     * Examines a class for a mapper of {@link JsonSerde#newMapper} that has not been changed.
     *
     * @param decimals returns the form in which a decimal is written
     */
    static RoundTrip of(Class<?> type, ObjectMapper mapper, UnaryOperator<BigDecimal> decimals) {
        try {
            return new RoundTrip(null, test(type, "the value", Set.of(), mapper, decimals));
        } catch (Obstacle e) {
            return never(e.getMessage());
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return never(type.getSimpleName() + " cannot be examined ("
                    + e.getClass().getSimpleName() + ")");
        }
    }

    private static Predicate<Object> test(
            Type declared, String place, Set<Class<?>> owners, ObjectMapper mapper, UnaryOperator<BigDecimal> decimals)
            throws Obstacle, ReflectiveOperationException {
        Class<?> type =
                declared instanceof Class<?> plain ? methodType(plain).wrap().returnType() : Object.class;
        if (ALWAYS_PRESERVED.contains(type)) {
            return type::isInstance;
        } else if (type == String.class) {
            return value -> value instanceof String text && text.length() <= MAX_CHARACTERS;
        } else if (type == BigInteger.class) {
            return value -> value.getClass() == BigInteger.class && ((BigInteger) value).bitLength() <= 3 * MAX_DIGITS;
        } else if (type == BigDecimal.class) {
            return value -> value.getClass() == BigDecimal.class
                    && isShort((BigDecimal) value)
                    && decimals.apply((BigDecimal) value).equals(value);
        } else if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (!constant.equals(mapper.readValue(mapper.writeValueAsBytes(constant), type))) {
                    throw new Obstacle(place + " can be " + constant + ", which is read as another constant");
                }
            }
            return type::isInstance;
        } else if (owners.contains(type)) {
            throw new Obstacle(place + " is recursive, and Jackson limits the depth");
        } else if (type.isRecord()) {
            return testOfRecord(type, owners, mapper, decimals);
        }
        throw new Obstacle(place + " has the type " + declared.getTypeName().replaceAll("[\\w.$]*[.$]", "") + ", which "
                + (type.getPackageName().equals("java.time") ? "JSON may not preserve" : "may be mutable"));
    }

    private static boolean isShort(BigDecimal number) {
        return number.precision() <= MAX_DIGITS && Math.abs((long) number.scale()) <= MAX_DIGITS;
    }

    private static Predicate<Object> testOfRecord(
            Class<?> type, Set<Class<?>> outer, ObjectMapper mapper, UnaryOperator<BigDecimal> decimals)
            throws Obstacle, ReflectiveOperationException {
        String annotation = JacksonAnnotations.firstWithEffect(type).orElse(null);
        if (annotation != null) {
            throw new Obstacle(annotation);
        }
        // The compiler's equals is final, and compares all fields.
        if (!Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers())) {
            throw new Obstacle(type.getSimpleName() + " overrides equals");
        }
        Set<Class<?>> owners = new HashSet<>(outer);
        owners.add(type);
        RecordComponent[] components = type.getRecordComponents();
        MethodHandle[] accessors = new MethodHandle[components.length];
        List<Predicate<Object>> tests = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            String place = "the component " + components[i].getName() + " of " + type.getSimpleName();
            Method accessor = components[i].getAccessor();
            accessor.setAccessible(true);
            accessors[i] = MethodHandles.lookup().unreflect(accessor);
            Predicate<Object> test = test(components[i].getGenericType(), place, owners, mapper, decimals);
            if (!isAlwaysPreserved(components[i].getType())) {
                tests.add(ofComponent(accessors[i], test));
            }
        }
        Constructor<?> constructor = type.getDeclaredConstructor(
                Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        expectOnlyComponents(type, constructor, mapper);
        if (!RecordCode.of(type).holdsArguments()) {
            tests.add(equalsCopy(constructor, accessors));
        }
        return new All(type, List.copyOf(tests));
    }

    private record All(Class<?> type, List<Predicate<Object>> tests) implements Predicate<Object> {
        @Override
        public boolean test(Object value) {
            boolean hasPassed = value.getClass() == type;
            for (int i = 0; hasPassed && i < tests.size(); i++) {
                hasPassed = tests.get(i).test(value);
            }
            return hasPassed;
        }
    }

    /** Returns true if only a long text can fail the test of a class, which must have no obstacle. */
    static boolean dependsOnlyOnSize(Class<?> type) {
        if (!type.isRecord()) {
            return isAlwaysPreserved(type) || type == String.class;
        }
        return RecordCode.of(type).holdsArguments()
                && Stream.of(type.getRecordComponents()).allMatch(each -> dependsOnlyOnSize(each.getType()));
    }

    /** Returns an upper bound of the bytes of each object that passes the test of a class, which must have no obstacle. */
    static int maxBytes(Class<?> type) {
        long contentBytes = type.isRecord()
                ? Stream.of(type.getRecordComponents())
                        .mapToLong(each -> maxBytes(each.getType()))
                        .sum()
                : type == String.class ? ESCAPE_BYTES * MAX_CHARACTERS : 0;
        return Math.clamp(MAX_FIELD_BYTES + contentBytes, 0, Integer.MAX_VALUE);
    }

    private static boolean isAlwaysPreserved(Class<?> type) {
        return type.isPrimitive() || type.isEnum() || ALWAYS_PRESERVED.contains(type);
    }

    private static Predicate<Object> ofComponent(MethodHandle accessor, Predicate<Object> test) {
        MethodHandle general = accessor.asType(methodType(Object.class, Object.class));
        return record -> {
            try {
                Object component = (Object) general.invokeExact(record);
                return component == null || test.test(component);
            } catch (Throwable e) {
                // The conversion reports the failure, if it is one.
                return false;
            }
        };
    }

    private static Predicate<Object> equalsCopy(Constructor<?> constructor, MethodHandle[] accessors)
            throws IllegalAccessException {
        constructor.setAccessible(true);
        Class<?> type = constructor.getDeclaringClass();
        MethodHandle copy = MethodHandles.permuteArguments(
                        MethodHandles.filterArguments(
                                MethodHandles.lookup().unreflectConstructor(constructor), 0, accessors),
                        methodType(type, type),
                        new int[accessors.length])
                .asType(methodType(Object.class, Object.class));
        return value -> {
            try {
                return value.equals((Object) copy.invokeExact(value));
            } catch (Throwable e) {
                // The conversion reports the failure, if it is one.
                return false;
            }
        };
    }

    /** Checks that Jackson writes exactly what the accessors return, and passes it to the canonical constructor. */
    private static void expectOnlyComponents(Class<?> type, Constructor<?> constructor, ObjectMapper mapper)
            throws Obstacle {
        DeserializationConfig config = mapper.deserializationConfig();
        ValueDeserializer<?> checked =
                mapper._deserializationContext().findRootValueDeserializer(mapper.constructType(type));
        Obstacle otherwise = new Obstacle("Jackson does not convert " + type.getSimpleName() + " by its components");
        if (!(mapper._serializationContext().findValueSerializer(type) instanceof BeanSerializerBase writer)
                || !(checked.getDelegatee() instanceof BeanDeserializer reader)
                || !reader.getValueInstantiator().canCreateFromObjectWith()
                || !reader.getValueInstantiator()
                        .getWithArgsCreator()
                        .getMember()
                        .equals(constructor)
                || reader.getPropertyCount() != constructor.getParameterCount()) {
            throw otherwise;
        }
        Map<String, Member> written = new HashMap<>();
        writer.properties()
                .forEachRemaining(
                        each -> written.put(each.getName(), each.getMember().getMember()));
        Set<String> names = Set.copyOf(written.keySet());
        SettableBeanProperty[] arguments = reader.getValueInstantiator().getFromObjectArguments(config);
        for (int i = 0; i < arguments.length; i++) {
            Member source = written.remove(arguments[i].getName());
            if (!type.getRecordComponents()[i].getAccessor().equals(source)
                    || arguments[i].findAliases(config).stream()
                            .anyMatch(alias -> names.contains(alias.getSimpleName()))) {
                throw otherwise;
            }
        }
        if (!written.isEmpty()) {
            String getter = written.values().iterator().next().getName();
            throw new Obstacle("Jackson also writes " + getter + "() of " + type.getSimpleName());
        }
    }
}
