package io.splashdam.streams.serde;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Makes Jackson write maps and trees in the order of their keys, and sets in the order of their elements' JSON. */
// A mapper's modifiers are never serialized.
@SuppressWarnings("serial")
final class SortedKeys extends BeanSerializerModifier {
    private final ObjectMapper mapper;

    private SortedKeys(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** Returns a writer that sorts, and otherwise has the rules of a mapper. The mapper does not change. */
    static ObjectWriter writer(ObjectMapper original) {
        // The method copy refuses subclasses, but the protected constructor does not.
        ObjectMapper copy = new ObjectMapper(original) {};
        return copy.registerModule(new SimpleModule().setSerializerModifier(new SortedKeys(copy)))
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .configure(JsonNodeFeature.WRITE_PROPERTIES_SORTED, true)
                .writer();
    }

    @Override
    public JsonSerializer<?> modifyCollectionSerializer(
            SerializationConfig config, CollectionType type, BeanDescription bean, JsonSerializer<?> serializer) {
        if (!type.isTypeOrSubTypeOf(Set.class)) {
            return serializer;
        }
        var toList = new StdConverter<Object, List<?>>() {
            @Override
            public List<?> convert(Object set) {
                return ((Set<?>) set)
                        .stream()
                                .sorted(Comparator.comparing(each -> json(each)))
                                .toList();
            }
        };
        return new StdDelegatingSerializer(
                toList, config.getTypeFactory().constructCollectionType(List.class, type.getContentType()), null);
    }

    private String json(Object element) {
        try {
            return mapper.writeValueAsString(element);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
