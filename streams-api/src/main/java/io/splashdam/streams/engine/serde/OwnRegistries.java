package io.splashdam.streams.engine.serde;

import java.lang.reflect.Field;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the serializers that can register schemas, and that the settings of an application do not reach. These are the instances of other
 * libraries, and ours inside a serde of the program. Used once, by one thread.
 */
public final class OwnRegistries {
    private static final List<String> LIBRARIES =
            List.of("io.confluent.", "io.apicurio.", "com.amazonaws.services.schemaregistry.");

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> found = new TreeSet<>();

    private OwnRegistries() {}

    /** Returns the names of their classes. A {@link ConfiguredSerde} has got the settings. */
    public static Set<String> among(Stream<Serde<?>> serdes) {
        var search = new OwnRegistries();
        serdes.filter(serde -> !(serde instanceof ConfiguredSerde) && RegistrySerde.of(serde) == null)
                .forEach(serde -> search.visit(serde.serializer()));
        return search.found;
    }

    private void visit(@Nullable Object part) {
        if (!(part instanceof Serde || part instanceof Serializer) || !seen.add(part)) {
            return;
        }
        for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
            String name = type.getName();
            if (RegistrySerde.isOne(part) || LIBRARIES.stream().anyMatch(name::startsWith)) {
                found.add(name);
                return;
            }
            for (Field field : type.getDeclaredFields()) {
                visitField(part, field);
            }
        }
    }

    private void visitField(Object owner, Field field) {
        try {
            if (field.trySetAccessible()) {
                visit(field.get(owner));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Expected " + field + " to be accessible, but it is not", e);
        }
    }
}
