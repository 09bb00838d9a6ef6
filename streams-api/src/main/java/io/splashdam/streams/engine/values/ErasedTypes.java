package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.AsArraySerializerBase;
import com.fasterxml.jackson.databind.ser.std.MapSerializer;
import com.fasterxml.jackson.databind.ser.std.ObjectArraySerializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Names the class of an object that is only declared as {@code Object}, if it has {@code @JsonTypeInfo} or belongs to a
 * sealed type. Jackson decides by the declared type, which is erased for the elements of a {@code List<Event>} and for the
 * component of a {@code Page<Event>}. Thread-safe.
 */
// A mapper's modifiers are never serialized.
@SuppressWarnings("serial")
final class ErasedTypes extends BeanSerializerModifier {
    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> fields) {
        for (BeanPropertyWriter field : fields) {
            if (field.getType().isJavaLangObject() && !field.hasSerializer() && !field.isUnwrapping()) {
                field.assignSerializer(new ByClass(field));
            }
        }
        return fields;
    }

    @Override
    public JsonSerializer<?> modifyCollectionSerializer(
            SerializationConfig config, CollectionType type, BeanDescription bean, JsonSerializer<?> plain) {
        return isErased(type) && plain instanceof AsArraySerializerBase<?> list && list.getContentSerializer() == null
                ? list.withResolved(null, null, new ByClass(null), null)
                : plain;
    }

    @Override
    public JsonSerializer<?> modifyArraySerializer(
            SerializationConfig config, ArrayType type, BeanDescription bean, JsonSerializer<?> plain) {
        return isErased(type) && plain instanceof ObjectArraySerializer array && array.getContentSerializer() == null
                ? array.withResolved(null, null, new ByClass(null), null)
                : plain;
    }

    /** A map of the application may have annotations, which the new serializer would lose. */
    @Override
    public JsonSerializer<?> modifyMapSerializer(
            SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> plain) {
        return isErased(type) && plain instanceof MapSerializer map && !bean.hasKnownClassAnnotations()
                ? map.withResolved(null, map.getKeySerializer(), new ByClass(null), null, null, false)
                : plain;
    }

    private static boolean isErased(JavaType container) {
        return container.getContentType().isJavaLangObject();
    }

    /** @param names null if the JSON of the class does not name it */
    private record Writer(
            JsonSerializer<Object> fields, @Nullable TypeSerializer names) {}

    private static final class ByClass extends JsonSerializer<Object> implements ContextualSerializer {
        private final @Nullable BeanProperty field;
        private final Map<Class<?>, Writer> writers = new ConcurrentHashMap<>();

        ByClass(@Nullable BeanProperty field) {
            this.field = field;
        }

        @Override
        public JsonSerializer<?> createContextual(SerializerProvider provider, @Nullable BeanProperty owner) {
            return new ByClass(owner);
        }

        @Override
        public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
            Writer writer = writer(value.getClass(), provider);
            if (writer.names == null) {
                writer.fields.serialize(value, out, provider);
            } else {
                writer.fields.serializeWithType(value, out, provider, writer.names);
            }
        }

        /** Called if the field says how to name the class. */
        @Override
        public void serializeWithType(
                Object value, JsonGenerator out, SerializerProvider provider, TypeSerializer names) throws IOException {
            writer(value.getClass(), provider).fields.serializeWithType(value, out, provider, names);
        }

        @Override
        public boolean isEmpty(SerializerProvider provider, @Nullable Object value) {
            try {
                return value == null
                        || writer(value.getClass(), provider).fields.isEmpty(provider, value);
            } catch (JsonMappingException e) {
                // Writing the value reports the failure.
                return false;
            }
        }

        private Writer writer(Class<?> type, SerializerProvider provider) throws JsonMappingException {
            Writer writer = writers.get(type);
            if (writer == null) {
                Class<?> named = Objects.requireNonNullElse(SealedTypes.parentOf(type), type);
                writer = new Writer(
                        provider.findContentValueSerializer(type, field),
                        provider.findTypeSerializer(provider.constructType(named)));
                writers.put(type, writer);
            }
            return writer;
        }
    }
}
