package io.splashdam.pipeline.internal.row;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.serde.FieldNames;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Describes the classes as which the parts of a pipeline read the values of a topic. A source may ask a question because of them, but
 * what it writes for a line must not depend on them. Immutable.
 *
 * @param areAll false if a further reader may use any field, as a sink does
 */
public record TopicReaders(List<SerdeFormat> formats, boolean areAll) {
    public static final TopicReaders UNKNOWN = new TopicReaders(List.of(), false);

    /** Follows the path of a map to name its keys. */
    public static final String KEYS = "\0keys";

    /** Returns the {@linkplain FieldNames#simplify simplified} names of the columns that are read, or null if any column may be read. */
    public @Nullable SortedSet<String> columns() {
        SortedSet<String> names = new TreeSet<>();
        for (SerdeFormat format : areAll ? formats : List.<SerdeFormat>of()) {
            BeanDescription bean = format.jsonClass() instanceof Class<?> type
                    ? describe(format.mapper().constructType(type), format.mapper())
                    : null;
            if (bean == null || takesOtherFields(bean)) {
                return null;
            }
            bean.findProperties().stream().flatMap(TopicReaders::namesOf).forEach(names::add);
        }
        return names.isEmpty() ? null : names;
    }

    private static boolean takesOtherFields(BeanDescription bean) {
        return bean.findAnySetterAccessor() != null
                || bean.findProperties().stream()
                        .flatMap(property -> Stream.ofNullable(property.getMutator()))
                        .anyMatch(each ->
                                each.hasAnnotation(JsonAnySetter.class) || each.hasAnnotation(JsonUnwrapped.class));
    }

    /**
     * Returns true if a reader declares a field as a {@code String}.
     *
     * @param path the names of nested fields. The elements of a list and the values of a map have the path of their field
     */
    public boolean declareString(List<String> path) {
        return formats.stream()
                .anyMatch(format -> format.jsonClass() instanceof Class<?> type
                        && isString(path, format.mapper().constructType(type), format.mapper()));
    }

    private static boolean isString(List<String> path, JavaType type, ObjectMapper mapper) {
        if (type.hasRawClass(Optional.class)) {
            return isString(path, type.containedTypeOrUnknown(0), mapper);
        } else if (type.isMapLikeType() && path.equals(List.of(KEYS))) {
            return type.getKeyType().hasRawClass(String.class);
        } else if (type.isContainerType()) {
            return isString(path, type.getContentType(), mapper);
        } else if (path.isEmpty()) {
            return type.hasRawClass(String.class);
        } else if (type.isAbstract() && type.getRawClass().isSealed()) {
            return Stream.of(type.getRawClass().getPermittedSubclasses())
                    .anyMatch(member -> isString(path, mapper.constructType(member), mapper));
        }
        String wanted = FieldNames.simplify(path.getFirst());
        return describe(type, mapper) instanceof BeanDescription bean
                && bean.findProperties().stream()
                        .filter(property -> namesOf(property).anyMatch(wanted::equals))
                        .anyMatch(
                                property -> isString(path.subList(1, path.size()), property.getPrimaryType(), mapper));
    }

    private static Stream<String> namesOf(BeanPropertyDefinition property) {
        JsonAlias aliases =
                property.getMutator() instanceof AnnotatedMember member ? member.getAnnotation(JsonAlias.class) : null;
        return Stream.concat(Stream.of(property.getName()), aliases == null ? Stream.of() : Stream.of(aliases.value()))
                .map(FieldNames::simplify);
    }

    /** Returns null unless a class is read field by field. */
    private static @Nullable BeanDescription describe(JavaType type, ObjectMapper mapper) {
        try {
            DeserializationContext context = mapper._deserializationContext();
            ValueDeserializer<?> reader = context.findRootValueDeserializer(type);
            while (reader.getDelegatee() != null) {
                reader = reader.getDelegatee();
            }
            return reader instanceof BeanDeserializer bean
                            && !bean.getValueInstantiator().canCreateUsingDelegate()
                    ? context.introspectBeanDescription(type)
                    : null;
        } catch (JacksonException e) {
            // The reader reports this at its first record.
            return null;
        }
    }
}
