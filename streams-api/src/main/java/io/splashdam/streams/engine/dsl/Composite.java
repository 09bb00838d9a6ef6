package io.splashdam.streams.engine.dsl;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes apart an object whose components each need their own type tag, and puts it together again. Immutable.
 *
 * @param readAs the class of the objects that {@code join} returns
 */
record Composite(String name, Class<?> readAs, Function<Object, Collection<?>> split, Function<List<?>, Object> join) {
    /**
     * An entry of a map, or a field with its name. It is stored as a list of two components, and is read as such a list.
     *
     * @param declared the class that the value must have after it has been read
     */
    record Entry(@Nullable Object key, @Nullable Object value, Class<?> declared) {}

    /** A first component that describes a container, and is not one of its elements. It is read as its value. */
    record Header(Object value) {}
}
