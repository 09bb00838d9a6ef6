package io.splashdam.streams.engine.dsl;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.values.ClassFields;
import io.splashdam.streams.engine.values.FieldTypes;
import io.splashdam.streams.engine.values.Jackson2;
import io.splashdam.streams.engine.values.Kotlin;
import io.splashdam.streams.engine.values.SealedTypes;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.pattern.Match;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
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
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/** Names the classes of {@code StreamsBuilder.withTypes}. Stored names are only looked up here. Immutable. */
final class DeclaredTypes {
    private static final List<Class<?>> BUILT_IN = Stream.<List<Class<?>>>of(
                    List.of(String.class, Character.class, Boolean.class, UUID.class, byte[].class),
                    List.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class),
                    List.of(Float.class, Double.class, BigDecimal.class, Instant.class, Duration.class),
                    List.of(LocalTime.class, OffsetDateTime.class, ZonedDateTime.class, Year.class, Month.class),
                    List.of(ZoneId.class, ZoneOffset.class, OffsetTime.class, MonthDay.class, Period.class),
                    List.of(LocalDate.class, LocalDateTime.class, YearMonth.class, DayOfWeek.class, Ranked.class))
            .flatMap(List::stream)
            .toList();

    private final Set<Class<?>> declared = new HashSet<>();
    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, Class<?>> classes = new HashMap<>();

    DeclaredTypes(List<Class<?>> roots) {
        roots.forEach(Jackson2::refuseIn);
        BUILT_IN.forEach(type -> names.put(type, type.getSimpleName().toLowerCase(Locale.ROOT)));
        // A class that is only found through a plain class must not change the name of another class, which keys
        // contain.
        declare(roots, DeclaredTypes::partsOfRecord);
        declare(roots, type -> Stream.concat(partsOfRecord(type), partsOfClass(type)));
        names.forEach((type, name) -> classes.put(name, type));
    }

    private void declare(List<Class<?>> roots, Function<Class<?>, Stream<Type>> components) {
        Set<Class<?>> found = new HashSet<>();
        roots.forEach(type -> collect(type, components, found));
        addNames(found);
        declared.addAll(found);
    }

    private void addNames(Set<Class<?>> found) {
        List<String> simple = Stream.concat(declared.stream(), found.stream())
                .distinct()
                .map(Class::getSimpleName)
                .toList();
        for (Class<?> type : found) {
            boolean isUnique = Collections.frequency(simple, type.getSimpleName()) == 1;
            names.putIfAbsent(type, isUnique ? type.getSimpleName() : type.getName());
            classes.put(type.getName(), type);
        }
    }

    private static void collect(Type generic, Function<Class<?>, Stream<Type>> components, Set<Class<?>> found) {
        JavaType type = FieldTypes.TYPES.constructType(generic);
        Class<?> raw = type.getRawClass();
        type.getBindings().getTypeParameters().forEach(each -> collect(each, components, found));
        boolean isCollection = type.isCollectionLikeType() || type.isMapLikeType();
        // Jackson would load the class that the JSON of a Class names.
        if (!isCollection && !raw.isPrimitive() && raw != Class.class && !BUILT_IN.contains(raw) && found.add(raw)) {
            // The parts of a class of the JDK are private, such as the permitted subclasses of ByteBuffer.
            Stream<Type> parts = ClassFields.isOfJdk(raw) ? Stream.empty() : components.apply(raw);
            parts.forEach(each -> collect(each, components, found));
        }
    }

    private static Stream<Type> partsOfRecord(Class<?> type) {
        return Stream.of(
                        type.isRecord() ? fields(type) : Stream.<Type>empty(),
                        Stream.of(type.getDeclaredClasses()).filter(each -> each.isRecord() || each.isEnum()),
                        Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Arrays::stream))
                .flatMap(each -> each);
    }

    private static Stream<Type> partsOfClass(Class<?> type) {
        Stream<Type> subtypes = Stream.ofNullable(type.getAnnotation(JsonSubTypes.class))
                .flatMap(all -> Stream.of(all.value()))
                .map(JsonSubTypes.Type::value);
        return Stream.of(fields(type), Stream.of(type.getDeclaredClasses()).filter(Kotlin::isDataClass), subtypes)
                .flatMap(each -> each);
    }

    private static Stream<JavaType> fields(Class<?> type) {
        return Stream.ofNullable(ClassFields.of(type))
                .flatMap(List::stream)
                .map(each -> FieldTypes.TYPES.constructType(each.getGenericType()));
    }

    private static boolean hasComponents(Class<?> type) {
        return type.isRecord() || Kotlin.isDataClass(type);
    }

    /** Returns true for a record whose JSON would lose classes, such as those in {@code Pair<A, B>(A a, B b)}. */
    static boolean isOpen(Class<?> type, Set<Class<?>> seen) {
        return seen.add(type) && hasComponents(type) && fields(type).anyMatch(each -> isOpen(each, seen));
    }

    private static boolean isOpen(JavaType type, Set<Class<?>> seen) {
        if (type.hasRawClass(Optional.class)) {
            return isOpen(type.containedTypeOrUnknown(0), seen);
        }
        if (type.isContainerType()) {
            JavaType keys = type.getKeyType();
            return isOpen(type.getContentType(), seen)
                    || (keys != null && !keys.isEnumType() && !BUILT_IN.contains(keys.getRawClass()));
        }
        return type.isInterface()
                || Set.of(Object.class, Number.class, Class.class, Windowed.class, Window.class, KeyValue.class)
                        .contains(type.getRawClass())
                || isOpen(type.getRawClass(), seen);
    }

    boolean contains(Class<?> type) {
        return names.containsKey(type);
    }

    Stream<Class<?>> declared() {
        return declared.stream();
    }

    Stream<Class<?>> enums() {
        return names.keySet().stream().filter(Class::isEnum);
    }

    /** Returns the class under which a value is stored. Zones and trees of JSON have classes that nobody declares. */
    Class<?> classOfValue(Object value) {
        Class<?> type = SealedTypes.classOf(value);
        if (value instanceof ZoneId && type != ZoneOffset.class) {
            return ZoneId.class;
        }
        if (value instanceof Match && !contains(type)) {
            throw new SerdeMismatch("a Match has no serde; map it to a value of your own first, for example with"
                    + " mapValues(match -> match.last())");
        }
        return value instanceof JsonNode && !contains(type) ? JsonNode.class : type;
    }

    String namesOfRecords() {
        return declared()
                .filter(type -> hasComponents(type) || type.isEnum())
                .map(this::nameOf)
                .sorted()
                .collect(Collectors.joining(","));
    }

    String nameOf(Class<?> type) {
        String name = names.get(type);
        if (name == null) {
            throw new SerdeMismatch("a " + type.getTypeName() + " has no serde; add " + type.getSimpleName()
                    + ".class to StreamsBuilder.withTypes, or name a serde with Grouped, Materialized or Joined");
        }
        return name;
    }

    Class<?> classOf(String name) {
        Class<?> type = classes.get(name);
        if (type == null) {
            throw new SerializationException(
                    "Found a " + name + "; declare exactly one class of this name with StreamsBuilder.withTypes");
        }
        return type;
    }
}
