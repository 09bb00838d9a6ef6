package io.splashdam.streams.serde;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.type.MapType;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Reads the texts that sources give for columns of tables and files (docs/internals/design/serialization.md): JSON in a
 * text for a nested record, a collection or a map, PostgreSQL's arrays, hexadecimal digits after {@code \x} for bytes,
 * and keys without quotes. Thread-safe.
 */
// A mapper's deserializers are never serialized.
@SuppressWarnings("serial")
final class ColumnTexts {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String HEX_PREFIX = "\\x";
    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    private ColumnTexts() {}

    static void addTo(ObjectMapper mapper) {
        mapper.registerModule(new SimpleModule("splashdam-columns").setDeserializerModifier(new Containers()));
        mapper.coercionConfigFor(LogicalType.POJO).setCoercion(CoercionInputShape.EmptyString, CoercionAction.AsNull);
    }

    /** Returns true for a key such as {@code PAID} or {@code 2027-01-02}, whose JSON would have quotes. */
    static boolean isPlainKey(Class<?> type, byte[] bytes, int at, int length) {
        if (!type.isEnum() && !type.getPackageName().equals("java.time")) {
            return false;
        }
        boolean isNull = Arrays.equals(bytes, at, at + length, NULL, 0, NULL.length);
        return length > 0 && !isNull && "\"{[ \t\r\n".indexOf(bytes[at]) < 0;
    }

    /** Returns true if the parser is at a field whose text is a JSON object or array. */
    static boolean hasJson(JsonParser in) throws IOException {
        boolean isField =
                in.hasToken(JsonToken.VALUE_STRING) && in.getParsingContext().inObject();
        return isField && (in.getText().startsWith("{") || in.getText().startsWith("["));
    }

    static Object readJson(JsonParser in, JsonDeserializer<?> reader, DeserializationContext context)
            throws IOException {
        try (JsonParser inner = JSON.createParser(in.getText())) {
            inner.setCodec(in.getCodec());
            inner.nextToken();
            Object value = reader.deserialize(inner, context);
            if (inner.nextToken() != null) {
                return context.reportInputMismatch(reader, "the text continues after the end of its JSON");
            }
            return value;
        }
    }

    private static final class Containers extends BeanDeserializerModifier {
        @Override
        public JsonDeserializer<?> modifyCollectionDeserializer(
                DeserializationConfig config, CollectionType type, BeanDescription bean, JsonDeserializer<?> plain) {
            return new Container(plain);
        }

        @Override
        public JsonDeserializer<?> modifyMapDeserializer(
                DeserializationConfig config, MapType type, BeanDescription bean, JsonDeserializer<?> plain) {
            return new Container(plain);
        }

        @Override
        public JsonDeserializer<?> modifyArrayDeserializer(
                DeserializationConfig config, ArrayType type, BeanDescription bean, JsonDeserializer<?> plain) {
            if (type.hasRawClass(byte[].class)) {
                return new Bytes(plain);
            }
            // The JSON of characters is a text.
            return type.hasRawClass(char[].class) ? plain : new Container(plain);
        }
    }

    private static final class Container extends DelegatingDeserializer {
        Container(JsonDeserializer<?> plain) {
            super(plain);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
            return new Container(plain);
        }

        @Override
        public @Nullable Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            // An empty cell of a CSV file is null.
            if (in.hasToken(JsonToken.VALUE_STRING) && in.getText().isEmpty()) {
                return null;
            }
            if (in.hasToken(JsonToken.VALUE_STRING) && _delegatee.logicalType() != LogicalType.Map) {
                TokenBuffer array = context.bufferForInputBuffering(in);
                if (PostgresArray.convert(in.getText(), array)) {
                    return _delegatee.deserialize(array.asParserOnFirstToken(), context);
                }
            }
            return hasJson(in) ? readJson(in, _delegatee, context) : super.deserialize(in, context);
        }
    }

    /** Base64, which Jackson writes, has no backslash. */
    private static final class Bytes extends DelegatingDeserializer {
        Bytes(JsonDeserializer<?> plain) {
            super(plain);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
            return new Bytes(plain);
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            if (!in.hasToken(JsonToken.VALUE_STRING) || !in.getText().startsWith(HEX_PREFIX)) {
                return super.deserialize(in, context);
            }
            try {
                return HexFormat.of().parseHex(in.getText().substring(HEX_PREFIX.length()));
            } catch (IllegalArgumentException e) {
                throw context.weirdStringException(in.getText(), byte[].class, "expected two digits for each byte");
            }
        }
    }
}
