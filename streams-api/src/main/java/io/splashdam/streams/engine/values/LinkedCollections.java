package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.module.SimpleAbstractTypeResolver;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets Jackson read sets and maps in the order of their JSON. Immutable. */
// A mapper's resolvers are never serialized.
@SuppressWarnings("serial")
final class LinkedCollections extends SimpleAbstractTypeResolver {
    private static final Map<Class<?>, Class<?>> LINKED = Map.of(
            Set.class, LinkedHashSet.class, HashSet.class, LinkedHashSet.class, HashMap.class, LinkedHashMap.class);

    @Override
    public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
        Class<?> linked = LINKED.get(type.getRawClass());
        return linked == null ? null : config.getTypeFactory().constructSpecializedType(type, linked);
    }
}
