package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerFactory;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.Serializers;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes an {@link Optional} as its content or as null, and reads null and a missing field as empty. Jackson's module for
 * this would be a dependency that Kafka Streams does not have. It takes precedence if an application registers it.
 */
// A mapper's modules are never serialized.
@SuppressWarnings("serial")
final class Optionals extends SimpleModule {
    @Override
    public void setupModule(SetupContext context) {
        context.addSerializers(new Serializers.Base() {
            @Override
            public @Nullable JsonSerializer<?> findSerializer(
                    SerializationConfig config, JavaType type, BeanDescription bean) {
                if (!type.hasRawClass(Optional.class) || type.isReferenceType()) {
                    return null;
                }
                JavaType content = type.containedTypeOrUnknown(0);
                return new Writer(content, BeanSerializerFactory.instance.createTypeSerializer(config, content), null);
            }
        });
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public @Nullable JsonDeserializer<?> findBeanDeserializer(
                    JavaType type, DeserializationConfig config, BeanDescription bean) {
                return type.hasRawClass(Optional.class) ? new Reader(type.containedTypeOrUnknown(0), null) : null;
            }
        });
    }

    /** Returns true if the content needs its own serializer and deserializer, with the format of the field. */
    private static boolean hasFormat(@Nullable BeanProperty field, JavaType content) {
        return field != null && field.getAnnotation(JsonFormat.class) != null && content.isFinal();
    }

    private static final class Writer extends JsonSerializer<Optional<?>> implements ContextualSerializer {
        private final JavaType content;
        private final @Nullable TypeSerializer names;
        private final @Nullable JsonSerializer<Object> formatted;

        /** @param names writes the class of the content, as for a sealed interface. Null if the declared type needs none */
        Writer(JavaType content, @Nullable TypeSerializer names, @Nullable JsonSerializer<Object> formatted) {
            this.names = names;
            this.content = content;
            this.formatted = formatted;
        }

        @Override
        public JsonSerializer<?> createContextual(SerializerProvider provider, @Nullable BeanProperty field)
                throws JsonMappingException {
            return hasFormat(field, content)
                    ? new Writer(content, names, provider.findValueSerializer(content, field))
                    : this;
        }

        @Override
        public void serialize(Optional<?> value, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (value.isEmpty()) {
                out.writeNull();
            } else if (formatted != null) {
                formatted.serialize(value.get(), out, provider);
            } else {
                JavaType actual =
                        provider.constructSpecializedType(content, value.get().getClass());
                if (names == null) {
                    provider.findTypedValueSerializer(actual, true, null).serialize(value.get(), out, provider);
                } else {
                    provider.findValueSerializer(actual, null).serializeWithType(value.get(), out, provider, names);
                }
            }
        }
    }

    private static final class Reader extends JsonDeserializer<Optional<?>> implements ContextualDeserializer {
        private final JavaType content;
        private final @Nullable JsonDeserializer<Object> formatted;

        Reader(JavaType content, @Nullable JsonDeserializer<Object> formatted) {
            this.content = content;
            this.formatted = formatted;
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty field)
                throws JsonMappingException {
            return hasFormat(field, content)
                    ? new Reader(content, context.findContextualValueDeserializer(content, field))
                    : this;
        }

        @Override
        public Optional<?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return Optional.ofNullable(
                    formatted != null ? formatted.deserialize(in, context) : context.readValue(in, content));
        }

        @Override
        public Optional<?> getNullValue(DeserializationContext context) {
            return Optional.empty();
        }
    }
}
