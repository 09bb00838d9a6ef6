package io.splashdam.connect.internal.parse;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the tokens of a JSON text. Pure. */
public final class JsonTokens {
    /** Otherwise the factory would keep the field names that clients have sent. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private JsonTokens() {}

    public static JsonParser parserOf(String text) throws IOException {
        return JSON.createParser(text.toCharArray());
    }

    /** Returns the names of the fields of an object, in their order. */
    public static List<String> namesOf(String object) throws IOException {
        List<String> names = new ArrayList<>();
        try (JsonParser parser = parserOf(object)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                names.add(name);
                parser.nextToken();
                parser.skipChildren();
            }
        }
        return names;
    }
}
