package io.splashdam.streams.engine.changes;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import io.splashdam.streams.engine.changes.ClassShapes.Kind;
import io.splashdam.streams.engine.changes.ClassShapes.Member;
import io.splashdam.streams.engine.changes.ClassShapes.Shape;
import io.splashdam.streams.engine.values.ClassFields;
import io.splashdam.streams.engine.values.SealedTypes;
import io.splashdam.streams.engine.values.StoredField;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.util.ClassUtil;

/** Derives the {@link ClassShapes} of the running version, and knows which fields its classes require. Used by one thread. */
final class PresentClasses {
    /** A generic class can contain ever longer types of itself. */
    private static final int MAX_CLASSES = 300;

    /** JSON from which most types can be read. */
    private static final List<String> SAMPLES = List.of("1", "[]", "{}", "\"2026-01-01T00:00:00Z\"", "\"2026-01-01\"");

    private final ObjectMapper mapper;
    private final Map<String, Shape> roots = new TreeMap<>();
    private final Map<String, List<Member>> classes = new TreeMap<>();
    private final Map<String, List<StoredField>> fields = new HashMap<>();

    PresentClasses(Map<String, Class<?>> byTag, ObjectMapper mapper) {
        this.mapper = mapper;
        new TreeMap<>(byTag).forEach((tag, type) -> roots.put(tag, shape(mapper.constructType(type))));
    }

    ClassShapes shapes() {
        return new ClassShapes(roots, classes);
    }

    private Shape shape(JavaType type) {
        Class<?> raw = type.getRawClass();
        if (raw == Optional.class) {
            return shape(type.containedTypeOrUnknown(0));
        } else if (raw == Object.class || JsonNode.class.isAssignableFrom(raw)) {
            return plain(Kind.ANY, raw);
        } else if (raw.isPrimitive()) {
            return new Shape(Kind.PRIMITIVE, ClassUtil.wrapperType(raw).getSimpleName(), raw.getName(), List.of());
        } else if (type.isContainerType() && raw != byte[].class && raw != char[].class) {
            List<Shape> components = Stream.of(type.getKeyType(), type.getContentType())
                    .filter(Objects::nonNull)
                    .map(this::shape)
                    .toList();
            return new Shape(type.isMapLikeType() ? Kind.MAP : Kind.LIST, "", raw.getSimpleName(), components);
        } else if (ClassFields.isOfJdk(raw)) {
            return plain(Modifier.isAbstract(raw.getModifiers()) && !raw.isArray() ? Kind.CUSTOM : Kind.SCALAR, raw);
        }
        try {
            return hasOwnFormat(raw) ? plain(Kind.CUSTOM, raw) : withMembers(type);
        } catch (LinkageError e) {
            // The class refers to an optional dependency of a library.
            return plain(Kind.CUSTOM, raw);
        }
    }

    private static Shape plain(Kind kind, Class<?> type) {
        return new Shape(kind, type.getSimpleName(), type.getSimpleName(), List.of());
    }

    private static boolean hasOwnFormat(Class<?> type) {
        return type.isAnnotationPresent(JsonDeserialize.class)
                || Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredFields()))
                        .anyMatch(member -> member.isAnnotationPresent(JsonValue.class));
    }

    private Shape withMembers(JavaType type) {
        Class<?> raw = type.getRawClass();
        String name = type.toCanonical();
        Kind kind = raw.isEnum() ? Kind.ENUM : Modifier.isAbstract(raw.getModifiers()) ? Kind.CHOICE : Kind.OBJECT;
        if (!classes.containsKey(name)) {
            if (classes.size() >= MAX_CLASSES || (kind == Kind.OBJECT && ClassFields.of(raw) == null)) {
                return plain(Kind.CUSTOM, raw);
            }
            // A class that contains itself finds this entry.
            classes.put(name, List.of());
            classes.put(name, kind == Kind.ENUM ? constants(raw) : kind == Kind.CHOICE ? subtypes(raw) : fields(type));
        }
        return new Shape(kind, name, raw.getSimpleName(), List.of());
    }

    private static List<Member> constants(Class<?> type) {
        return Stream.of(type.getFields())
                .filter(Field::isEnumConstant)
                .map(constant -> new Member(names(constant), plain(Kind.SCALAR, String.class)))
                .toList();
    }

    private static List<String> names(Field constant) {
        JsonProperty renamed = constant.getAnnotation(JsonProperty.class);
        return Stream.concat(
                        Stream.of(renamed == null ? constant.getName() : renamed.value()),
                        Stream.ofNullable(constant.getAnnotation(JsonAlias.class))
                                .flatMap(alias -> Stream.of(alias.value())))
                .toList();
    }

    private List<Member> subtypes(Class<?> type) {
        if (SealedTypes.isSealed(type)) {
            return SealedTypes.members(type).stream()
                    .map(member -> new Member(List.of(SealedTypes.nameOf(member)), shape(mapper.constructType(member))))
                    .toList();
        }
        return Stream.ofNullable(type.getAnnotation(JsonSubTypes.class))
                .flatMap(all -> Stream.of(all.value()))
                .map(subtype -> new Member(names(subtype), shape(mapper.constructType(subtype.value()))))
                .toList();
    }

    private static List<String> names(JsonSubTypes.Type subtype) {
        List<String> names = new ArrayList<>(List.of(subtype.name()));
        names.addAll(List.of(subtype.names()));
        Stream.ofNullable(subtype.value().getAnnotation(JsonTypeName.class)).forEach(name -> names.add(name.value()));
        names.removeIf(String::isEmpty);
        return names.isEmpty() ? List.of(subtype.value().getSimpleName()) : names;
    }

    private List<Member> fields(JavaType type) {
        List<StoredField> stored = Objects.requireNonNull(StoredField.of(type, mapper));
        fields.put(type.toCanonical(), stored);
        return stored.stream()
                .map(each -> new Member(
                        each.names(),
                        each.field().isAnnotationPresent(JsonDeserialize.class)
                                ? plain(Kind.CUSTOM, each.type().getRawClass())
                                : shape(each.type())))
                .toList();
    }

    /**
     * Returns true if an object cannot be created without a field. For a record, that is so if its constructor accepts
     * samples for all components, but not the initial value for this one.
     *
     * @param index the position of the field among the members of its class
     */
    boolean requires(Shape owner, int index) {
        List<StoredField> all = Objects.requireNonNull(fields.get(owner.name()));
        Field field = all.get(index).field();
        if (all.get(index).isRequired() || !field.getDeclaringClass().isRecord()) {
            return all.get(index).isRequired();
        }
        @Nullable
        Object[] samples = all.stream().map(each -> sample(each.type())).toArray();
        boolean acceptsSamples = accepts(all, samples);
        samples[index] = StoredField.initialValue(field.getType());
        return acceptsSamples && !accepts(all, samples);
    }

    private @Nullable Object sample(JavaType type) {
        if (type.isEnumType()) {
            return Stream.of(type.getRawClass().getEnumConstants()).findFirst().orElse(null);
        }
        for (String json : SAMPLES) {
            try {
                return mapper.readerFor(type)
                        .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                        .readValue(json);
            } catch (RuntimeException e) {
                // The next sample may fit.
            }
        }
        return null;
    }

    private static boolean accepts(List<StoredField> components, @Nullable Object[] arguments) {
        try {
            Constructor<?> canonical = components
                    .get(0)
                    .field()
                    .getDeclaringClass()
                    .getDeclaredConstructor(components.stream()
                            .map(each -> each.field().getType())
                            .toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            canonical.newInstance(arguments);
            return true;
        } catch (ReflectiveOperationException | RuntimeException e) {
            return false;
        }
    }
}
