package io.splashdam.connect.internal.parse;

import io.splashdam.streams.engine.values.JsonFactories;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Reads the tokens of a JSON text. Pure. */
public final class JsonTokens {
    /** Otherwise the factory would keep the field names that clients have sent. */
    private static final JsonFactory JSON = JsonFactories.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    private JsonTokens() {}

    /** Returns a factory with the limits of keys and values, for formats in other modules. */
    public static JsonFactory newFactory() {
        return JsonFactories.builder().build();
    }

    public static JsonParser parserOf(String text) {
        return JSON.createParser(ObjectReadContext.empty(), text.toCharArray());
    }

    /** Returns the names of the fields of an object, in their order. */
    public static List<String> namesOf(String object) {
        List<String> names = new ArrayList<>();
        try (JsonParser parser = parserOf(object)) {
            parser.nextToken();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                names.add(name);
                parser.nextToken();
                parser.skipChildren();
            }
        }
        return names;
    }
}
