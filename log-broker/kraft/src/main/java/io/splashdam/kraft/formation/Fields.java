package io.splashdam.kraft.formation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Holds named values, with one {@code key=value} per line as their encoding. Readers ignore keys that they do not know. */
final class Fields {
    private final Map<String, String> values = new TreeMap<>();

    static Fields parse(ByteBuffer bytes) {
        Fields fields = new Fields();
        StandardCharsets.UTF_8
                .decode(bytes)
                .toString()
                .lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.with(parts[0], parts[1]));
        return fields;
    }

    /** Adds a value unless it is null. */
    Fields with(String key, @Nullable Object value) {
        if (value != null) {
            values.put(key, value.toString());
        }
        return this;
    }

    /** Adds a value for each node, with its id at the end of the key. */
    Fields withNodes(String prefix, Map<Integer, ?> nodes) {
        nodes.forEach((id, value) -> with(prefix + id, value));
        return this;
    }

    @Nullable
    String optional(String key) {
        return values.get(key);
    }

    String required(String key) {
        String value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("expected the key " + key + ", but it is missing");
        }
        return value;
    }

    <T> Map<Integer, T> nodes(String prefix, Function<String, T> parser) {
        Map<Integer, T> nodes = new TreeMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                nodes.put(Integer.valueOf(key.substring(prefix.length())), parser.apply(value));
            }
        });
        return nodes;
    }

    byte[] toBytes() {
        StringBuilder text = new StringBuilder();
        values.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
