package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.parse.JsonTokens;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Adds fields to JSON values, and keeps the text of everything else. Immutable. With the field {@code type}:
 *
 * <pre>
 *   {"n":1.10}   ─►  {"type":"paid","n":1.10}
 *   {"type":7}   ─►  {"type":"paid","body_type":7}
 *   7            ─►  {"type":"paid","data":7}
 * </pre>
 */
public final class AddedFields {
    /** Leaves values as they are. */
    public static final AddedFields NONE = new AddedFields(Map.of());

    private static final String PREFIX = "body_";

    private final Set<String> names;
    private final String json;

    /** @param quote the index of the quote before the name */
    private record Field(String name, int quote) {}

    /** @param texts the text of each field, in the order of the fields */
    public AddedFields(Map<String, String> texts) {
        this.names = Set.copyOf(texts.keySet());
        this.json = texts.entrySet().stream()
                .map(field -> quoted(field.getKey()) + ":" + quoted(field.getValue()))
                .collect(Collectors.joining(","));
    }

    private static String quoted(String text) {
        return new JsonValue(JsonToken.VALUE_STRING, text).json();
    }

    /** Returns the size of the fields in each value. */
    public int bytes() {
        return json.getBytes(UTF_8).length;
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns an object with these fields and the content of a valid JSON value. */
    String addTo(String value) {
        String object = value.startsWith("{") ? value : "{\"data\":" + value + "}";
        List<Field> own = fieldsOf(object);
        Set<String> usedNames = new HashSet<>(names);
        own.forEach(field -> usedNames.add(field.name()));
        var result = new StringBuilder("{").append(json).append(own.isEmpty() ? "" : ",");
        int copied = 1;
        for (Field field : own) {
            if (names.contains(field.name())) {
                result.append(object, copied, field.quote() + 1).append(freePrefix(field.name(), usedNames));
                copied = field.quote() + 1;
            }
        }
        return result.append(object, copied, object.length()).toString();
    }

    private static String freePrefix(String name, Set<String> usedNames) {
        String prefix = PREFIX;
        while (usedNames.contains(prefix + name)) {
            prefix += PREFIX;
        }
        return prefix;
    }

    private static List<Field> fieldsOf(String object) {
        List<Field> fields = new ArrayList<>();
        try (JsonParser parser = JsonTokens.parserOf(object)) {
            parser.nextToken();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                fields.add(new Field(name, (int) parser.currentTokenLocation().getCharOffset()));
                parser.nextToken();
                parser.skipChildren();
            }
        }
        return fields;
    }
}
