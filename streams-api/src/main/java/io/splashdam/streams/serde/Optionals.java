package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.type.ReferenceType;

/**
 * Writes an {@link Optional} as its content or as null, and reads null and a missing field as empty. Jackson's own rules would
 * change stored JSON: they leave out some empty fields, and read null as a present tree.
 */
// A mapper's modules are never serialized.
@SuppressWarnings("serial")
final class Optionals extends SimpleModule {
    @Override
    public void setupModule(SetupContext context) {
        context.addSerializers(new Serializers.Base() {
            @Override
            public @Nullable ValueSerializer<?> findReferenceSerializer(
                    SerializationConfig config,
                    ReferenceType type,
                    BeanDescription.Supplier bean,
                    JsonFormat.Value format,
                    @Nullable TypeSerializer names,
                    @Nullable ValueSerializer<Object> own) {
                return type.hasRawClass(Optional.class) ? new Writer(type.getContentType(), names, null) : null;
            }
        });
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public @Nullable ValueDeserializer<?> findReferenceDeserializer(
                    ReferenceType type,
                    DeserializationConfig config,
                    BeanDescription.Supplier bean,
                    @Nullable TypeDeserializer names,
                    @Nullable ValueDeserializer<?> own) {
                return type.hasRawClass(Optional.class) ? new Reader(type.getContentType(), null) : null;
            }

            @Override
            public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
                return type == Optional.class;
            }
        });
    }

    /** Returns true if the content needs its own serializer and deserializer, with the format of the field. */
    private static boolean hasFormat(@Nullable BeanProperty field, JavaType content) {
        return field != null && field.getAnnotation(JsonFormat.class) != null && content.isFinal();
    }

    private static final class Writer extends ValueSerializer<Optional<?>> {
        private final JavaType content;
        private final @Nullable TypeSerializer names;
        private final @Nullable ValueSerializer<Object> formatted;

        /** @param names writes the class of the content, as for a sealed interface. Null if the declared type needs none */
        Writer(JavaType content, @Nullable TypeSerializer names, @Nullable ValueSerializer<Object> formatted) {
            this.names = names;
            this.content = content;
            this.formatted = formatted;
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext provider, @Nullable BeanProperty field) {
            return hasFormat(field, content)
                    ? new Writer(content, names, provider.findPrimaryPropertySerializer(content, field))
                    : this;
        }

        @Override
        public void serialize(Optional<?> value, JsonGenerator out, SerializationContext provider) {
            if (value.isEmpty()) {
                out.writeNull();
            } else if (formatted != null) {
                formatted.serialize(value.get(), out, provider);
            } else {
                JavaType actual =
                        provider.constructSpecializedType(content, value.get().getClass());
                if (names == null) {
                    provider.findTypedValueSerializer(actual, true).serialize(value.get(), out, provider);
                } else {
                    provider.findPrimaryPropertySerializer(actual, null)
                            .serializeWithType(value.get(), out, provider, names);
                }
            }
        }
    }

    private static final class Reader extends ValueDeserializer<Optional<?>> {
        private final JavaType content;
        private final @Nullable ValueDeserializer<Object> formatted;

        Reader(JavaType content, @Nullable ValueDeserializer<Object> formatted) {
            this.content = content;
            this.formatted = formatted;
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty field) {
            return hasFormat(field, content)
                    ? new Reader(content, context.findContextualValueDeserializer(content, field))
                    : this;
        }

        @Override
        public Optional<?> deserialize(JsonParser in, DeserializationContext context) {
            return Optional.ofNullable(
                    formatted != null ? formatted.deserialize(in, context) : context.readValue(in, content));
        }

        @Override
        public Optional<?> getNullValue(DeserializationContext context) {
            return Optional.empty();
        }
    }
}
