package io.splashdam.pipeline.internal.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Locates a text or a number in a JSON value.
 *
 * @param name the names from the root, joined by dots, such as {@code customer.id}
 * @param from the index of the first byte, after the quote of a text
 * @param to the index after the last byte, before the quote of a text
 * @param text these bytes, in which escapes are not resolved
 */
record JsonField(String name, int from, int to, String text, boolean isQuoted) {
    /** Returns the fields in their order, or none if the value is not a JSON object. */
    static List<JsonField> allOf(byte @Nullable [] value) {
        if (value == null || value.length == 0 || value[0] == 0) {
            return List.of();
        }
        try (JsonParser parser = SerdeFormat.JSON.createParser(ObjectReadContext.empty(), value)) {
            return parser.nextToken() == JsonToken.START_OBJECT ? read(parser, value) : List.of();
        } catch (JacksonException e) {
            return List.of();
        }
    }

    private static List<JsonField> read(JsonParser parser, byte[] value) {
        List<JsonField> fields = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            boolean isQuoted = token == JsonToken.VALUE_STRING;
            if (isQuoted || token.isNumeric()) {
                int from = (int) parser.currentTokenLocation().getByteOffset() + (isQuoted ? 1 : 0);
                // This call also moves the parser behind the closing quote.
                int length = parser.getString().length();
                int to = isQuoted ? (int) parser.currentLocation().getByteOffset() - 1 : from + length;
                String pointer = parser.streamReadContext().pathAsPointer().toString();
                String name = pointer.substring(1)
                        .replace('/', '.')
                        .replace("~1", "/")
                        .replace("~0", "~");
                fields.add(new JsonField(name.intern(), from, to, new String(value, from, to - from, UTF_8), isQuoted));
            }
        }
        return fields;
    }
}
