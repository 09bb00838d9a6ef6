package io.splashdam.broker.console;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Builds a small JSON object, because the core module has no JSON library. */
final class JsonObject {
    private final StringJoiner members = new StringJoiner(",", "{", "}");

    /** Adds a string, a number, a boolean, another object, or a list of these. */
    JsonObject with(String name, Object value) {
        members.add(quoted(name) + ":" + text(value));
        return this;
    }

    private static String text(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(JsonObject::text).collect(Collectors.joining(",", "[", "]"));
        }
        return value instanceof String text ? quoted(text) : value.toString();
    }

    private static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '"' || next == '\\') {
                json.append('\\').append(next);
            } else {
                json.append(Character.isISOControl(next) ? ' ' : next);
            }
        }
        return json.append('"').toString();
    }

    @Override
    public String toString() {
        return members.toString();
    }
}
