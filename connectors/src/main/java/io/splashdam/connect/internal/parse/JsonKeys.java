package io.splashdam.connect.internal.parse;

import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Finds the key of a record by a path such as {@code repository.id}. Names may contain dots. If both {@code {"a.b":1}} and
 * {@code {"a":{"b":2}}} have a value, the longer name is used. Pure.
 */
public final class JsonKeys {
    private JsonKeys() {}

    /**
     * Moves a parser from the first token of an object to the last one.
     *
     * @param text the whole input of the parser
     * @return null if the path is null, or leads to no value or to JSON's null
     */
    public static <E extends Exception> byte @Nullable [] find(
            JsonParser parser, String text, @Nullable String path, Function<String, E> failure) throws E {
        byte[] key = null;
        int nameLength = 0;
        while (parser.nextValue() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            byte[] found = path == null ? null : inField(parser, text, name, path, failure);
            if (found != null && name.length() >= nameLength) {
                key = found;
                nameLength = name.length();
            }
            parser.skipChildren();
        }
        return key;
    }

    private static <E extends Exception> byte @Nullable [] inField(
            JsonParser parser, String text, String name, String path, Function<String, E> failure) throws E {
        if (name.equals(path)) {
            return keyAt(parser, text, name, failure);
        }
        boolean isOnPath =
                parser.hasToken(JsonToken.START_OBJECT) && path.startsWith(".", name.length()) && path.startsWith(name);
        return isOnPath ? find(parser, text, path.substring(name.length() + 1), failure) : null;
    }

    private static <E extends Exception> byte @Nullable [] keyAt(
            JsonParser parser, String text, String name, Function<String, E> failure) throws E {
        if (parser.currentToken().isStructStart()) {
            int from = (int) parser.currentLocation().getCharOffset() - 1;
            int to = (int) parser.skipChildren().currentLocation().getCharOffset();
            return JsonText.compact(text.substring(from, to).getBytes(StandardCharsets.UTF_8));
        }
        byte[] bytes = parser.getString().getBytes(StandardCharsets.UTF_8);
        if (!new String(bytes, StandardCharsets.UTF_8).equals(parser.getString())) {
            throw failure.apply("the key " + name + " contains half of a surrogate pair, which UTF-8 cannot represent");
        }
        if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
            return Keys.ofUnquoted(parser.getString()).getBytes(StandardCharsets.UTF_8);
        }
        return parser.hasToken(JsonToken.VALUE_NULL) ? null : bytes;
    }
}
