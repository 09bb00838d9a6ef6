package io.splashdam.streams.serde;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerFactory;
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
                return writer(content, BeanSerializerFactory.instance.createTypeSerializer(config, content));
            }
        });
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public @Nullable JsonDeserializer<?> findBeanDeserializer(
                    JavaType type, DeserializationConfig config, BeanDescription bean) {
                return type.hasRawClass(Optional.class) ? reader(type.containedTypeOrUnknown(0)) : null;
            }
        });
    }

    /** @param names writes the class of the content, as for a sealed interface. Null if the declared type needs none */
    private static JsonSerializer<Optional<?>> writer(JavaType content, @Nullable TypeSerializer names) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(Optional<?> value, JsonGenerator out, SerializerProvider provider)
                    throws IOException {
                if (value.isEmpty()) {
                    out.writeNull();
                } else {
                    JavaType actual = provider.constructSpecializedType(
                            content, value.get().getClass());
                    if (names == null) {
                        provider.findTypedValueSerializer(actual, true, null).serialize(value.get(), out, provider);
                    } else {
                        provider.findValueSerializer(actual, null).serializeWithType(value.get(), out, provider, names);
                    }
                }
            }
        };
    }

    private static JsonDeserializer<Optional<?>> reader(JavaType content) {
        return new JsonDeserializer<>() {
            @Override
            public Optional<?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return Optional.ofNullable(context.readValue(in, content));
            }

            @Override
            public Optional<?> getNullValue(DeserializationContext context) {
                return Optional.empty();
            }
        };
    }
}
