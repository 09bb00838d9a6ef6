package io.splashdam.streams.engine.values;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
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
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.util.ClassUtil;

/**
 * Finds the parts of an object that its JSON may not preserve, without writing the JSON. A doubt only means that the
 * writer has to read the JSON back, so the class accepts the usual cases and doubts all others. The declared types are
 * examined once. Thread-safe.
 */
public final class JsonDoubts {
    /** Both limits are well below those of Jackson's parser. */
    private static final int MAX_DEPTH = 200;

    private static final int MAX_DIGITS = 400;

    private static final Set<Class<?>> MAP_KEYS = Set.of(
            String.class,
            Boolean.class,
            Short.class,
            Integer.class,
            Long.class,
            UUID.class,
            Instant.class,
            LocalDate.class);

    private static final Set<Class<?>> OTHER_SCALARS = Set.of(
            Character.class,
            Byte.class,
            Float.class,
            Double.class,
            URI.class,
            Currency.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            MonthDay.class,
            Duration.class,
            Period.class,
            ZoneId.class,
            ZoneOffset.class);

    private static final Doubt HERE = new Doubt("", false);
    private static final Doubt OTHER_COLLECTION = new Doubt("", true);

    private static final Check NEVER = (value, depth) -> null;
    private static final Check ALWAYS = (value, depth) -> HERE;

    private final ObjectMapper mapper;
    private final Predicate<Class<?>> hasOwnRules;
    private final Map<JavaType, Check> checks = new HashMap<>();
    private final Check root;

    /**
     * @param path such as {@code /games/0/scores}; empty for the object itself
     * @param isLikelyLost true for a collection that Jackson creates in another way, which only a constructor can repair
     */
    public record Doubt(String path, boolean isLikelyLost) {
        private Doubt in(@Nullable Object step) {
            return new Doubt("/" + step + path, isLikelyLost);
        }
    }

    /** Returns the first doubt in an object, or null if there is no doubt. */
    private interface Check {
        @Nullable
        Doubt doubt(Object value, int depth);
    }

    /** Applies a check to a field or an element, which may be null. A null {@code Optional} would be read as empty. */
    private record Slot(Check check, boolean isOptional) {
        @Nullable
        Doubt doubt(@Nullable Object value, int depth) {
            if (value == null) {
                return isOptional ? HERE : null;
            }
            return check.doubt(value, depth);
        }

        boolean isAlwaysPreserved() {
            return check.equals(NEVER);
        }
    }

    /** @param hasOwnRules returns true for a class with annotations that change which values Jackson writes or reads */
    public JsonDoubts(Class<?> type, ObjectMapper mapper, Predicate<Class<?>> hasOwnRules) {
        this.mapper = mapper;
        this.hasOwnRules = hasOwnRules;
        this.root = check(mapper.constructType(type));
    }

    /** Returns true if the class alone shows that no object needs a check, as for a record of strings and numbers. */
    public boolean isAlwaysPreserved() {
        return root.equals(NEVER);
    }

    /** Returns the first doubt, or null if JSON preserves the object. */
    public @Nullable Doubt find(Object value) {
        return root.doubt(value, 0);
    }

    private Check check(JavaType type) {
        Check known = checks.get(type);
        if (known != null) {
            return known;
        }
        // A type that contains itself gets the check that is still being created.
        Check[] created = {ALWAYS};
        checks.put(type, (value, depth) -> depth > MAX_DEPTH ? HERE : created[0].doubt(value, depth + 1));
        created[0] = create(type);
        checks.put(type, created[0]);
        return created[0];
    }

    private Check create(JavaType type) {
        Class<?> raw = type.isPrimitive() ? ClassUtil.wrapperType(type.getRawClass()) : type.getRawClass();
        if (MAP_KEYS.contains(raw) || OTHER_SCALARS.contains(raw) || JsonNode.class.isAssignableFrom(raw)) {
            return NEVER;
        } else if (raw.isEnum()) {
            return isPreservedEnum(raw) ? NEVER : ALWAYS;
        } else if (raw == Object.class) {
            return ofUntyped();
        } else if (raw == Optional.class) {
            return ofOptional(slot(type.containedTypeOrUnknown(0)));
        } else if (type.isArrayType()) {
            return type.getContentType().isPrimitive() ? NEVER : ofArray(raw, slot(type.getContentType()));
        } else if (type.isContainerType()) {
            return ofContainer(type);
        } else if (SealedTypes.isSealed(raw)) {
            return ofSealed(type);
        }
        return ClassFields.isOfJdk(raw) ? ofLimited(raw) : ofFields(type);
    }

    private boolean isPreservedEnum(Class<?> type) {
        try {
            for (Object constant : type.getEnumConstants()) {
                if (!constant.equals(mapper.readValue(mapper.writeValueAsBytes(constant), type))) {
                    return false;
                }
            }
            return true;
        } catch (JacksonException e) {
            return false;
        }
    }

    /** Checks the classes of the JDK that can have subclasses, or values that are too large to be read. */
    private static Check ofLimited(Class<?> type) {
        Predicate<Object> isPreserved;
        if (type == BigDecimal.class) {
            isPreserved = value -> ((BigDecimal) value).precision() <= MAX_DIGITS;
        } else if (type == BigInteger.class) {
            isPreserved = value -> ((BigInteger) value).bitLength() <= 3 * MAX_DIGITS;
        } else if (type == Year.class || type == YearMonth.class) {
            isPreserved = value -> {
                int year = ((Temporal) value).get(ChronoField.YEAR);
                return year >= 1000 && year <= 9999;
            };
        } else {
            isPreserved = value -> type == Date.class;
        }
        return (value, depth) -> value.getClass() == type && isPreserved.test(value) ? null : HERE;
    }

    /** Accepts the objects that Jackson creates for a field of the type {@code Object}. */
    private Check ofUntyped() {
        Check lists = check(mapper.getTypeFactory().constructCollectionType(List.class, Object.class));
        Check maps = check(mapper.getTypeFactory().constructMapType(Map.class, String.class, Object.class));
        return (value, depth) -> {
            if (value instanceof Collection || value instanceof Map) {
                return (value instanceof Map ? maps : lists).doubt(value, depth);
            } else if (value instanceof Long number) {
                return number != number.intValue() ? null : HERE;
            } else if (value instanceof Double number) {
                return Double.isFinite(number) ? null : HERE;
            }
            return value instanceof String || value instanceof Integer || value instanceof Boolean ? null : HERE;
        };
    }

    /** An empty {@code Optional} inside another one would be written as null. */
    private static Check ofOptional(Slot content) {
        return content.isOptional()
                ? ALWAYS
                : (value, depth) -> content.doubt(((Optional<?>) value).orElse(null), depth);
    }

    private static Check ofArray(Class<?> type, Slot elements) {
        return (value, depth) ->
                value.getClass() == type ? ofElements(Arrays.asList((Object[]) value), elements, depth) : HERE;
    }

    private Check ofContainer(JavaType type) {
        CollectionKind kind = CollectionKind.ofDeclared(type.getRawClass());
        Class<?> keys = type.isMapLikeType() ? type.getKeyType().getRawClass() : String.class;
        boolean hasKnownKeys = MAP_KEYS.contains(keys) || (keys.isEnum() && !hasOwnRules.test(keys));
        if (kind == CollectionKind.SPECIAL || !(hasKnownKeys || keys == Object.class)) {
            return ALWAYS;
        }
        Class<?> readKeys = keys == Object.class ? String.class : keys;
        Slot elements = slot(type.getContentType());
        return (value, depth) -> {
            if (CollectionKind.of(value) != kind || (kind.isSorted() && CollectionKind.comparatorOf(value) != null)) {
                return OTHER_COLLECTION;
            }
            return value instanceof Map<?, ?> map
                    ? ofEntries(map, readKeys, elements, depth)
                    : ofElements((Collection<?>) value, elements, depth);
        };
    }

    private Slot slot(JavaType type) {
        return new Slot(check(type), type.hasRawClass(Optional.class));
    }

    private static @Nullable Doubt ofElements(Collection<?> elements, Slot slot, int depth) {
        if (slot.isAlwaysPreserved()) {
            return null;
        }
        int index = 0;
        for (Object element : elements) {
            Doubt doubt = slot.doubt(element, depth);
            if (doubt != null) {
                return doubt.in(index);
            }
            index++;
        }
        return null;
    }

    private static @Nullable Doubt ofEntries(Map<?, ?> map, Class<?> keys, Slot values, int depth) {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Doubt doubt = keys.isInstance(entry.getKey()) ? values.doubt(entry.getValue(), depth) : HERE;
            if (doubt != null) {
                return doubt.in(entry.getKey());
            }
        }
        return null;
    }

    private Check ofSealed(JavaType type) {
        Map<Class<?>, Check> members = new HashMap<>();
        for (Class<?> member : SealedTypes.members(type.getRawClass())) {
            members.put(member, check(mapper.constructType(member)));
        }
        return (value, depth) ->
                members.getOrDefault(SealedTypes.classOf(value), ALWAYS).doubt(value, depth);
    }

    private Check ofFields(JavaType type) {
        Class<?> raw = type.getRawClass();
        Map<Field, JavaType> types = FieldTypes.of(type);
        if (types == null) {
            return ALWAYS;
        }
        Map<Field, Slot> doubtful = new LinkedHashMap<>();
        types.forEach((field, declared) -> doubtful.put(field, slot(declared)));
        doubtful.values().removeIf(Slot::isAlwaysPreserved);
        String unconverted = FieldTypes.doubt(type, types, mapper);
        Check ofClass;
        if (unconverted != null) {
            ofClass = (value, depth) -> new Doubt(unconverted, false);
        } else {
            ofClass = hasOwnRules.test(raw) ? ALWAYS : ofGetters(type, types.keySet());
        }
        if (ofClass.equals(NEVER) && doubtful.isEmpty() && Modifier.isFinal(raw.getModifiers())) {
            return NEVER;
        }
        Field[] fields = doubtful.keySet().toArray(Field[]::new);
        Slot[] slots = doubtful.values().toArray(Slot[]::new);
        return (value, depth) -> {
            if (value.getClass() != raw) {
                return HERE;
            }
            for (int i = 0; i < fields.length; i++) {
                Doubt doubt = slots[i].doubt(ClassFields.read(fields[i], value), depth);
                if (doubt != null) {
                    return doubt.in(fields[i].getName());
                }
            }
            return ofClass.doubt(value, depth);
        };
    }

    /** A getter may compute its result, for example by rounding. The accessors of components are trusted. */
    private Check ofGetters(JavaType type, Set<Field> fields) {
        if (Kotlin.isDataClass(type.getRawClass())) {
            return NEVER;
        }
        Map<Field, AnnotatedMethod> getters = FieldTypes.getters(type, fields, mapper);
        getters.entrySet()
                .removeIf(each -> type.isRecordType()
                        && each.getKey().getName().equals(each.getValue().getName()));
        return getters.isEmpty()
                ? NEVER
                : (value, depth) -> {
                    for (Map.Entry<Field, AnnotatedMethod> getter : getters.entrySet()) {
                        if (!returnsField(getter.getValue(), getter.getKey(), value)) {
                            return HERE.in(getter.getKey().getName());
                        }
                    }
                    return null;
                };
    }

    private static boolean returnsField(AnnotatedMethod getter, Field field, Object owner) {
        try {
            return Objects.equals(getter.getValue(owner), ClassFields.read(field, owner));
        } catch (IllegalArgumentException failureOfGetter) {
            return false;
        }
    }
}
