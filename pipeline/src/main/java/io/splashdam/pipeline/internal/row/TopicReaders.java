package io.splashdam.pipeline.internal.row;

import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.serde.FieldNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;

/**
 * Describes the classes as which the parts of a pipeline read the values of a topic. Immutable.
 *
 * <p>A path has the names of nested fields. The elements of a list and the values of a map have the path of their field.
 */
public record TopicReaders(List<SerdeFormat> values) {
    /** Describes a topic whose readers are unknown. */
    public static final TopicReaders NONE = new TopicReaders(List.of());

    /** Follows the path of a map to name its keys. */
    public static final String KEYS = "\0keys";

    /** Returns true if a reader declares a field as a {@code String} or an enum. */
    public boolean declareText(List<String> path) {
        return classesAt(path).anyMatch(type -> type == String.class || type.isEnum());
    }

    /** Returns true if a reader declares a field as a {@code byte[]}. */
    public boolean declareBytes(List<String> path) {
        return classesAt(path).anyMatch(type -> type == byte[].class);
    }

    private Stream<Class<?>> classesAt(List<String> path) {
        return values.stream()
                .flatMap(format -> format.classes().stream()
                        .flatMap(type -> classesAt(path, format.mapper().constructType(type), format.mapper())));
    }

    private static Stream<Class<?>> classesAt(List<String> path, JavaType type, ObjectMapper mapper) {
        if (type.hasRawClass(Optional.class)) {
            return classesAt(path, type.containedTypeOrUnknown(0), mapper);
        } else if (type.isMapLikeType() && path.equals(List.of(KEYS))) {
            return Stream.of(type.getKeyType().getRawClass());
        } else if (type.isContainerType() && !type.hasRawClass(byte[].class)) {
            return classesAt(path, type.getContentType(), mapper);
        } else if (path.isEmpty()) {
            return Stream.of(type.getRawClass());
        }
        String wanted = FieldNames.simplify(path.getFirst());
        return RowClass.propertiesOf(type, mapper).stream()
                .filter(property -> FieldNames.simplify(property.getName()).equals(wanted))
                .flatMap(property -> classesAt(path.subList(1, path.size()), property.getType(), mapper));
    }
}
