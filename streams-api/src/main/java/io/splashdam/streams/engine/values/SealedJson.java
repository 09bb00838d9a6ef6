package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.jsontype.impl.AsPropertyTypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.impl.AsPropertyTypeSerializer;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson convert sealed types without annotations: {@code {"@type":"Deposit","cents":5}}. A key names its class
 * only if a sibling has the same fields, so that all other keys have the bytes and the partitions of plain JSON.
 * Thread-safe.
 */
// A mapper's introspectors are never serialized.
@SuppressWarnings("serial")
public final class SealedJson extends NopAnnotationIntrospector {
    private static final JsonFactory JSON = new JsonFactory();

    private final ObjectMapper mapper;
    private final Predicate<JsonGenerator> writesKey;

    private SealedJson(ObjectMapper mapper, Predicate<JsonGenerator> writesKey) {
        this.mapper = mapper;
        this.writesKey = writesKey;
    }

    /** Adds the rules to a mapper that has not been used yet, and returns that mapper. */
    public static ObjectMapper addTo(ObjectMapper mapper, Predicate<JsonGenerator> writesKey) {
        AnnotationIntrospector annotations = mapper.getDeserializationConfig().getAnnotationIntrospector();
        return mapper.setAnnotationIntrospector(
                AnnotationIntrospector.pair(annotations, new SealedJson(mapper, writesKey)));
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
            MapperConfig<?> config, AnnotatedClass annotated, JavaType type) {
        return SealedTypes.isSealed(annotated.getRawType()) ? new Builder() : null;
    }

    /** A field with its own serializer or deserializer keeps its format. */
    @Override
    public @Nullable TypeResolverBuilder<?> findPropertyTypeResolver(
            MapperConfig<?> config, AnnotatedMember field, JavaType type) {
        boolean hasOwnFormat = field.hasAnnotation(JsonSerialize.class) || field.hasAnnotation(JsonDeserialize.class);
        return hasOwnFormat && SealedTypes.isSealed(type.getRawClass())
                ? StdTypeResolverBuilder.noTypeInfoBuilder()
                : null;
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findPropertyContentTypeResolver(
            MapperConfig<?> config, AnnotatedMember field, JavaType container) {
        return findPropertyTypeResolver(config, field, container.getContentType());
    }

    private final class Builder extends StdTypeResolverBuilder {
        @Override
        public TypeSerializer buildTypeSerializer(
                SerializationConfig config, JavaType type, Collection<NamedType> subtypes) {
            return new Writer(new SealedMembers(type, mapper.getSerializationConfig()));
        }

        @Override
        public TypeDeserializer buildTypeDeserializer(
                DeserializationConfig config, JavaType type, Collection<NamedType> subtypes) {
            return new Reader(type, new SealedMembers(type, mapper.getSerializationConfig()));
        }
    }

    private final class Writer extends AsPropertyTypeSerializer {
        private final SealedMembers members;

        Writer(SealedMembers members) {
            super(members, null, SealedTypes.PROPERTY);
            this.members = members;
        }

        @Override
        public Writer forProperty(BeanProperty property) {
            return this;
        }

        @Override
        public WritableTypeId writeTypePrefix(JsonGenerator out, WritableTypeId type) throws IOException {
            if (isNamed(out, type)) {
                return super.writeTypePrefix(out, type);
            }
            if (type.valueShape == JsonToken.START_OBJECT) {
                out.writeStartObject(type.forValue);
            }
            return type;
        }

        @Override
        public WritableTypeId writeTypeSuffix(JsonGenerator out, WritableTypeId type) throws IOException {
            if (isNamed(out, type)) {
                return super.writeTypeSuffix(out, type);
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
                JsonParser in, DeserializationContext context, @Nullable TokenBuffer buffered, String failure)
                throws IOException {
            if (in.hasToken(JsonToken.VALUE_STRING)) {
                return isJson(in.getText()) ? readColumn(in, context) : read(in.getText(), in, context);
            }
            if (!in.hasToken(JsonToken.END_OBJECT)) {
                return super._deserializeTypedUsingDefaultImpl(in, context, buffered, failure);
            }
            TokenBuffer fields = buffered != null ? buffered : context.bufferForInputBuffering(in);
            fields.writeEndObject();
            JsonParser again = fields.asParser(in);
            again.nextToken();
            return read(names(fields.asParser(in)), again, context);
        }

        /** The name of an enum constant cannot begin like JSON. */
        private static boolean isJson(String text) {
            return text.startsWith("{") || text.startsWith("[") || text.startsWith("\"");
        }

        /** Reads the JSON in a text, which a source gives for a column. */
        private Object readColumn(JsonParser in, DeserializationContext context) throws IOException {
            try (JsonParser inner = JSON.createParser(in.getText())) {
                inner.setCodec(in.getCodec());
                inner.nextToken();
                Object value = deserializeTypedFromAny(inner, context);
                if (inner.nextToken() != null) {
                    return context.reportInputMismatch(baseType(), "the text continues after the end of its JSON");
                }
                return value;
            }
        }

        private static Set<String> names(JsonParser fields) throws IOException {
            Set<String> names = new TreeSet<>();
            while (fields.nextToken() == JsonToken.FIELD_NAME) {
                names.add(fields.currentName());
                fields.nextToken();
                fields.skipChildren();
            }
            return names;
        }

        private Object read(Object shape, JsonParser in, DeserializationContext context) throws IOException {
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
