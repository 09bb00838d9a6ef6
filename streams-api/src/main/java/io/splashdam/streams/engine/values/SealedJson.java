package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.type.WritableTypeId;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.jsontype.impl.AsPropertyTypeDeserializer;
import tools.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import tools.jackson.databind.jsontype.impl.TypeSerializerBase;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Lets Jackson convert sealed types without annotations: {@code {"@type":"Deposit","cents":5}}. A key names its class
 * only if a sibling has the same fields, so that all other keys have the bytes and the partitions of plain JSON.
 * Thread-safe.
 */
// A mapper's introspectors are never serialized.
@SuppressWarnings("serial")
public final class SealedJson extends NopAnnotationIntrospector {
    private static final JsonFactory JSON = JsonFactories.builder().build();

    private final Predicate<JsonGenerator> writesKey;

    private SealedJson(Predicate<JsonGenerator> writesKey) {
        this.writesKey = writesKey;
    }

    /** Returns a module with these rules. */
    public static JacksonModule module(Predicate<JsonGenerator> writesKey) {
        return new AnnotationRules("splashdam-sealed-types", new SealedJson(writesKey));
    }

    @Override
    public @Nullable Object findTypeResolverBuilder(MapperConfig<?> config, Annotated annotated) {
        if (annotated instanceof AnnotatedMember field) {
            return hasOwnFormat(field) ? new Builder(false) : null;
        }
        return SealedTypes.isSealed(annotated.getRawType()) ? new Builder(true) : null;
    }

    /** A field of a sealed type, or a container of them, keeps its format if it has its own serializer or deserializer. */
    private static boolean hasOwnFormat(AnnotatedMember field) {
        if (!field.hasAnnotation(JsonSerialize.class) && !field.hasAnnotation(JsonDeserialize.class)) {
            return false;
        }
        JavaType type = field instanceof AnnotatedMethod setter && setter.getParameterCount() == 1
                ? setter.getParameterType(0)
                : field.getType();
        return SealedTypes.isSealed((type.hasContentType() ? type.getContentType() : type).getRawClass());
    }

    private final class Builder extends StdTypeResolverBuilder {
        private final boolean namesClasses;

        Builder(boolean namesClasses) {
            this.namesClasses = namesClasses;
        }

        @Override
        public Builder init(JsonTypeInfo.@Nullable Value settings, @Nullable TypeIdResolver names) {
            return this;
        }

        @Override
        public @Nullable TypeSerializer buildTypeSerializer(
                SerializationContext context, JavaType type, Collection<NamedType> subtypes) {
            return namesClasses ? new Writer(new SealedMembers(type, context.getConfig())) : null;
        }

        @Override
        public @Nullable TypeDeserializer buildTypeDeserializer(
                DeserializationContext context, JavaType type, Collection<NamedType> subtypes) {
            return namesClasses ? new Reader(type, new SealedMembers(type, context.getConfig())) : null;
        }
    }

    private final class Writer extends TypeSerializerBase {
        private final SealedMembers members;

        Writer(SealedMembers members) {
            super(members, null);
            this.members = members;
        }

        @Override
        public Writer forProperty(SerializationContext context, BeanProperty property) {
            return this;
        }

        @Override
        public JsonTypeInfo.As getTypeInclusion() {
            return JsonTypeInfo.As.PROPERTY;
        }

        @Override
        public String getPropertyName() {
            return SealedTypes.PROPERTY;
        }

        @Override
        public WritableTypeId writeTypePrefix(JsonGenerator out, SerializationContext context, WritableTypeId type) {
            if (isNamed(out, type)) {
                return super.writeTypePrefix(out, context, type);
            }
            if (type.valueShape == JsonToken.START_OBJECT) {
                out.writeStartObject(type.forValue);
            }
            return type;
        }

        @Override
        public WritableTypeId writeTypeSuffix(JsonGenerator out, SerializationContext context, WritableTypeId type) {
            if (isNamed(out, type)) {
                return super.writeTypeSuffix(out, context, type);
            }
            if (type.valueShape == JsonToken.START_OBJECT) {
                out.writeEndObject();
            }
            return type;
        }

        /** An enum constant stays a string if it can. With its class, it is an array: {@code ["Loan","OPEN"]}. */
        private boolean isNamed(JsonGenerator out, WritableTypeId type) {
            boolean mayOmitName =
                    type.valueShape == JsonToken.START_OBJECT ? writesKey.test(out) : type.forValue instanceof Enum;
            return !mayOmitName || !members.isRecognizable(type.forValue);
        }
    }

    private static final class Reader extends AsPropertyTypeDeserializer {
        private final SealedMembers members;

        Reader(JavaType sealed, SealedMembers members) {
            super(sealed, members, SealedTypes.PROPERTY, false, null, JsonTypeInfo.As.PROPERTY, true);
            this.members = members;
        }

        @Override
        public TypeDeserializer forProperty(BeanProperty property) {
            return this;
        }

        /** Reads JSON that does not name its class. Jackson has then buffered all fields of an object. */
        @Override
        protected Object _deserializeTypedUsingDefaultImpl(
                JsonParser in, DeserializationContext context, @Nullable TokenBuffer buffered, String failure) {
            if (in.hasToken(JsonToken.VALUE_STRING)) {
                return isJson(in.getString()) ? readColumn(in, context) : read(in.getString(), in, context);
            }
            if (!in.hasToken(JsonToken.END_OBJECT)) {
                return super._deserializeTypedUsingDefaultImpl(in, context, buffered, failure);
            }
            TokenBuffer fields = buffered != null ? buffered : context.bufferForInputBuffering(in);
            fields.writeEndObject();
            JsonParser again = fields.asParser(context, in);
            again.nextToken();
            return read(names(fields.asParser(context, in)), again, context);
        }

        /** The name of an enum constant cannot begin like JSON. */
        private static boolean isJson(String text) {
            return text.startsWith("{") || text.startsWith("[") || text.startsWith("\"");
        }

        /** Reads the JSON in a text, which a source gives for a column. */
        private Object readColumn(JsonParser in, DeserializationContext context) {
            try (JsonParser inner = JSON.createParser(context, in.getString())) {
                inner.nextToken();
                Object value = deserializeTypedFromAny(inner, context);
                if (inner.nextToken() != null) {
                    return context.reportInputMismatch(baseType(), "the text continues after the end of its JSON");
                }
                return value;
            }
        }

        private static Set<String> names(JsonParser fields) {
            Set<String> names = new TreeSet<>();
            while (fields.nextToken() == JsonToken.PROPERTY_NAME) {
                names.add(fields.currentName());
                fields.nextToken();
                fields.skipChildren();
            }
            return names;
        }

        private Object read(Object shape, JsonParser in, DeserializationContext context) {
            String name = members.nameOfShape(shape);
            if (name == null) {
                return context.reportInputMismatch(
                        baseType(),
                        "%s does not identify one class of %s; add the field \"%s\" with one of %s",
                        shape,
                        baseType().getRawClass().getSimpleName(),
                        SealedTypes.PROPERTY,
                        members.getDescForKnownTypeIds());
            }
            return _findDeserializer(context, name).deserialize(in, context);
        }
    }
}
