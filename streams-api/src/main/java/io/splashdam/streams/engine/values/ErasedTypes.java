package io.splashdam.streams.engine.values;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.ObjectArraySerializer;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/**
 * Names the class of an object that is only declared as {@code Object}, if it has {@code @JsonTypeInfo} or belongs to a
 * sealed type. Jackson decides by the declared type, which is erased for the elements of a {@code List<Event>} and for the
 * component of a {@code Page<Event>}. Thread-safe.
 */
// A mapper's modifiers are never serialized.
@SuppressWarnings("serial")
final class ErasedTypes extends ValueSerializerModifier {
    private ErasedTypes() {}

    static JacksonModule module() {
        return new AnnotationRules("splashdam-erased-types", new Elements()).setSerializerModifier(new ErasedTypes());
    }

    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> fields) {
        for (BeanPropertyWriter field : fields) {
            if (field.getType().isJavaLangObject() && !field.hasSerializer() && !field.isUnwrapping()) {
                field.assignSerializer(new ByClass(field));
            }
        }
        return fields;
    }

    @Override
    public ValueSerializer<?> modifyArraySerializer(
            SerializationConfig config, ArrayType type, BeanDescription.Supplier bean, ValueSerializer<?> plain) {
        return isErased(type) && plain instanceof ObjectArraySerializer array && array.getContentSerializer() == null
                ? new ObjectArraySerializer(type.getContentType(), false, null, new ByClass(null))
                : plain;
    }

    private static final class Elements extends NopAnnotationIntrospector {
        /** A map of the application may have annotations, which decide how it is written. */
        @Override
        public @Nullable Object findContentSerializer(MapperConfig<?> config, Annotated annotated) {
            if (!(annotated instanceof AnnotatedClass container) || container.getType() == null) {
                return null;
            }
            JavaType type = container.getType();
            boolean isPlain =
                    type instanceof CollectionType || (type instanceof MapType && !container.hasAnnotations());
            return isPlain && isErased(type) ? new ByClass(null) : null;
        }
    }

    private static boolean isErased(JavaType container) {
        return container.getContentType().isJavaLangObject();
    }

    /** @param names null if the JSON of the class does not name it */
    private record Writer(
            ValueSerializer<Object> fields, @Nullable TypeSerializer names) {}

    private static final class ByClass extends ValueSerializer<Object> {
        private final @Nullable BeanProperty field;
        private final Map<Class<?>, Writer> writers = new ConcurrentHashMap<>();

        ByClass(@Nullable BeanProperty field) {
            this.field = field;
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext provider, @Nullable BeanProperty owner) {
            return new ByClass(owner);
        }

        @Override
        public void serialize(Object value, JsonGenerator out, SerializationContext provider) {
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
                Object value, JsonGenerator out, SerializationContext provider, TypeSerializer names) {
            writer(value.getClass(), provider).fields.serializeWithType(value, out, provider, names);
        }

        @Override
        public boolean isEmpty(SerializationContext provider, @Nullable Object value) {
            try {
                return value == null
                        || writer(value.getClass(), provider).fields.isEmpty(provider, value);
            } catch (DatabindException e) {
                // Writing the value reports the failure.
                return false;
            }
        }

        private Writer writer(Class<?> type, SerializationContext provider) {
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
