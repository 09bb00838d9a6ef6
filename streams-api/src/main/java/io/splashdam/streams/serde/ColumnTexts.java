package io.splashdam.streams.serde;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.type.MapType;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Reads the texts that sources give for columns of tables and files (docs/internals/design/serialization.md): JSON in a
 * text for a nested record, a collection or a map, PostgreSQL's arrays, hexadecimal digits after {@code \x} for bytes,
 * and keys without quotes. Thread-safe.
 */
// A mapper's deserializers are never serialized.
@SuppressWarnings("serial")
final class ColumnTexts {
    private static final JsonFactory JSON = JsonCodec.newFactory();
    private static final String HEX_PREFIX = "\\x";
    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    private ColumnTexts() {}

    static void addTo(JsonMapper.Builder builder) {
        builder.addModule(new SimpleModule("splashdam-columns").setDeserializerModifier(new Containers()));
        builder.withCoercionConfig(
                LogicalType.POJO, rule -> rule.setCoercion(CoercionInputShape.EmptyString, CoercionAction.AsNull));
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
    static boolean hasJson(JsonParser in) {
        boolean isField =
                in.hasToken(JsonToken.VALUE_STRING) && in.streamReadContext().inObject();
        return isField && (in.getString().startsWith("{") || in.getString().startsWith("["));
    }

    static Object readJson(JsonParser in, ValueDeserializer<?> reader, DeserializationContext context) {
        try (JsonParser inner = JSON.createParser(context, in.getString())) {
            inner.nextToken();
            Object value = reader.deserialize(inner, context);
            if (inner.nextToken() != null) {
                return context.reportInputMismatch(reader, "the text continues after the end of its JSON");
            }
            return value;
        }
    }

    private static final class Containers extends ValueDeserializerModifier {
        @Override
        public ValueDeserializer<?> modifyCollectionDeserializer(
                DeserializationConfig config,
                CollectionType type,
                BeanDescription.Supplier bean,
                ValueDeserializer<?> plain) {
            return new Container(plain);
        }

        @Override
        public ValueDeserializer<?> modifyMapDeserializer(
                DeserializationConfig config, MapType type, BeanDescription.Supplier bean, ValueDeserializer<?> plain) {
            return new Container(plain);
        }

        @Override
        public ValueDeserializer<?> modifyArrayDeserializer(
                DeserializationConfig config,
                ArrayType type,
                BeanDescription.Supplier bean,
                ValueDeserializer<?> plain) {
            if (type.hasRawClass(byte[].class)) {
                return new Bytes(plain);
            }
            // The JSON of characters is a text.
            return type.hasRawClass(char[].class) ? plain : new Container(plain);
        }
    }

    private static final class Container extends DelegatingDeserializer {
        Container(ValueDeserializer<?> plain) {
            super(plain);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
            return new Container(plain);
        }

        @Override
        public @Nullable Object deserialize(JsonParser in, DeserializationContext context) {
            // An empty cell of a CSV file is null.
            if (in.hasToken(JsonToken.VALUE_STRING) && in.getString().isEmpty()) {
                return null;
            }
            if (in.hasToken(JsonToken.VALUE_STRING) && _delegatee.logicalType() != LogicalType.Map) {
                TokenBuffer array = context.bufferForInputBuffering(in);
                if (PostgresArray.convert(in.getString(), array)) {
                    return _delegatee.deserialize(array.asParserOnFirstToken(context), context);
                }
            }
            return hasJson(in) ? readJson(in, _delegatee, context) : super.deserialize(in, context);
        }
    }

    /** Base64, which Jackson writes, has no backslash. */
    private static final class Bytes extends DelegatingDeserializer {
        Bytes(ValueDeserializer<?> plain) {
            super(plain);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
            return new Bytes(plain);
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) {
            if (!in.hasToken(JsonToken.VALUE_STRING) || !in.getString().startsWith(HEX_PREFIX)) {
                return super.deserialize(in, context);
            }
            try {
                return HexFormat.of().parseHex(in.getString().substring(HEX_PREFIX.length()));
            } catch (IllegalArgumentException e) {
                throw context.weirdStringException(in.getString(), byte[].class, "expected two digits for each byte");
            }
        }
    }
}
