package io.splashdam.streams.engine.changes;

import java.util.List;
import java.util.Map;

/**
 * Describes the classes of stored values, so that a later version can find out whether it reads them. Its JSON is stored
 * with the {@link StoreDefinitions}. Immutable.
 *
 * @param roots the types of whole values, by their tags. The class of a {@code JsonSerde} has an empty tag
 * @param classes the members of each {@link Shape} that has any, by its name
 */
record ClassShapes(Map<String, Shape> roots, Map<String, List<Member>> classes) {
    enum Kind {
        /** A primitive type, with the name of its wrapper. */
        PRIMITIVE,
        /** A class of the JDK, such as {@code Long} or {@code Instant}. */
        SCALAR,
        /** A collection or an array. Its component is the type of the elements. */
        LIST,
        /** Its components are the types of the keys and of the values. */
        MAP,
        /** Its members are the fields. */
        OBJECT,
        /** Its members are the constants. */
        ENUM,
        /** A sealed type, or one with {@code @JsonSubTypes}. Its members are the subtypes. */
        CHOICE,
        /** {@code Object} or {@code JsonNode}. */
        ANY,
        /** A type that cannot be compared, for example because it has a deserializer of its own. */
        CUSTOM
    }

    /**
     * Describes a declared type. An {@code Optional} has the shape of its content.
     *
     * @param name is unique among the classes
     * @param label the name for messages
     */
    record Shape(Kind kind, String name, String label, List<Shape> components) {}

    /** @param names the name that is written, followed by its aliases */
    record Member(List<String> names, Shape shape) {
        String name() {
            return names.get(0);
        }
    }

    List<Member> membersOf(Shape shape) {
        return classes.getOrDefault(shape.name(), List.of());
    }
}
