package io.splashdam.streams.engine.dsl;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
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
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;

/** Names the classes of {@code StreamsBuilder.withTypes}. Stored names are only looked up here. Immutable. */
final class DeclaredTypes {
    private static final List<Class<?>> BUILT_IN = Stream.<List<Class<?>>>of(
                    List.of(String.class, Character.class, Boolean.class, UUID.class, byte[].class),
                    List.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class),
                    List.of(Float.class, Double.class, BigDecimal.class, Instant.class, Duration.class),
                    List.of(LocalTime.class, OffsetDateTime.class, ZonedDateTime.class, Year.class, Month.class),
                    List.of(LocalDate.class, LocalDateTime.class, YearMonth.class, DayOfWeek.class, Ranked.class))
            .flatMap(List::stream)
            .toList();

    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, Class<?>> classes = new HashMap<>();

    DeclaredTypes(List<Class<?>> declared) {
        BUILT_IN.forEach(type -> names.put(type, type.getSimpleName().toLowerCase(Locale.ROOT)));
        Set<Class<?>> found = new HashSet<>();
        declared.forEach(type -> collect(TypeFactory.defaultInstance().constructType(type), found));
        List<String> simple = found.stream().map(Class::getSimpleName).toList();
        for (Class<?> type : found) {
            boolean isUnique = Collections.frequency(simple, type.getSimpleName()) == 1;
            names.put(type, isUnique ? type.getSimpleName() : type.getName());
            classes.put(type.getName(), type);
        }
        names.forEach((type, name) -> classes.put(name, type));
    }

    private void collect(JavaType type, Set<Class<?>> found) {
        Class<?> raw = type.getRawClass();
        type.getBindings().getTypeParameters().forEach(each -> collect(each, found));
        boolean isCollection = type.isCollectionLikeType() || type.isMapLikeType();
        // Jackson would load the class that the JSON of a Class names.
        if (!isCollection && !raw.isPrimitive() && raw != Class.class && !names.containsKey(raw) && found.add(raw)) {
            Stream.of(
                            components(raw),
                            Stream.of(raw.getDeclaredClasses()).filter(each -> each.isRecord() || each.isEnum()),
                            Stream.ofNullable(raw.getPermittedSubclasses()).flatMap(Arrays::stream))
                    .<Type>flatMap(each -> each)
                    .forEach(each -> collect(TypeFactory.defaultInstance().constructType(each), found));
        }
    }

    private static Stream<JavaType> components(Class<?> type) {
        return Stream.ofNullable(type.getRecordComponents())
                .flatMap(Arrays::stream)
                .map(each -> TypeFactory.defaultInstance().constructType(each.getGenericType()));
    }

    /** Returns true for a record whose JSON would lose classes, such as those in {@code Pair<A, B>(A a, B b)}. */
    static boolean isOpen(Class<?> type, Set<Class<?>> seen) {
        return seen.add(type) && components(type).anyMatch(each -> isOpen(each, seen));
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
        return names.keySet().stream().filter(type -> !BUILT_IN.contains(type));
    }

    String namesOfRecords() {
        return declared()
                .filter(type -> type.isRecord() || type.isEnum())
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
