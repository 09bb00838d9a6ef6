package io.splashdam.streams.engine.values;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.module.SimpleAbstractTypeResolver;

/** Lets Jackson read sets and maps in the order of their JSON. Immutable. */
// A mapper's resolvers are never serialized.
@SuppressWarnings("serial")
final class LinkedCollections extends SimpleAbstractTypeResolver {
    private static final Map<Class<?>, Class<?>> LINKED = Map.of(
            Set.class, LinkedHashSet.class, HashSet.class, LinkedHashSet.class, HashMap.class, LinkedHashMap.class);

    @Override
    public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
        // Jackson would create an EnumMap, which has the order of the constants.
        boolean isByConstants = type.hasRawClass(Map.class) && type.getKeyType().isEnumType();
        Class<?> linked = isByConstants ? LinkedHashMap.class : LINKED.get(type.getRawClass());
        return linked == null ? null : config.getTypeFactory().constructSpecializedType(type, linked);
    }
}
