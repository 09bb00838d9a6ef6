package io.splashdam.kraft.storage;

import io.splashdam.broker.record.CheckedText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;

/** Holds named values, with one {@code key=value} per line as their encoding. Readers ignore keys that they do not know. */
public final class Fields {
    private final Map<String, String> values = new TreeMap<>();

    /** Returns the values of all lines that have a key. */
    public static Fields parse(ByteBuffer bytes) {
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

    /** Reads the result of {@link #toCheckedBytes}, which zeros may follow. Returns null if it is damaged. */
    public static @Nullable Fields parseChecked(ByteBuffer bytes) {
        int end = bytes.limit();
        while (end > 0 && bytes.get(end - 1) == 0) {
            end--;
        }
        String lines = CheckedText.decode(bytes.slice(0, end));
        return lines == null ? null : parse(StandardCharsets.UTF_8.encode(lines));
    }

    /** Adds a value unless it is null. */
    public Fields with(String key, @Nullable Object value) {
        if (value != null) {
            values.put(key, value.toString());
        }
        return this;
    }

    /** Adds a value for each node, with its id at the end of the key. */
    public Fields withNodes(String prefix, Map<Integer, ?> nodes) {
        nodes.forEach((id, value) -> with(prefix + id, value));
        return this;
    }

    Fields withPosition(String prefix, OffsetAndEpoch position) {
        return with(prefix + ".offset", position.offset()).with(prefix + ".epoch", position.epoch());
    }

    /** Returns a value, or null. */
    public @Nullable String optional(String key) {
        return values.get(key);
    }

    /** Returns a value that must exist. */
    public String required(String key) {
        String value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("expected the key " + key + ", but it is missing");
        }
        return value;
    }

    /** Returns a number that must exist. */
    public int int32(String key) {
        return Integer.parseInt(required(key));
    }

    /** Returns a number that must exist. */
    public long int64(String key) {
        return Long.parseLong(required(key));
    }

    OffsetAndEpoch position(String prefix) {
        return new OffsetAndEpoch(int64(prefix + ".offset"), int32(prefix + ".epoch"));
    }

    /** Returns the values of {@link #withNodes} by node id. */
    public <T> Map<Integer, T> nodes(String prefix, Function<String, T> parser) {
        Map<Integer, T> nodes = new TreeMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                nodes.put(Integer.valueOf(key.substring(prefix.length())), parser.apply(value));
            }
        });
        return nodes;
    }

    /** Returns the lines as a {@link CheckedText}. */
    public byte[] toCheckedBytes() {
        return CheckedText.encode(new String(toBytes(), StandardCharsets.UTF_8)).array();
    }

    /** Returns the lines, sorted by key. */
    public byte[] toBytes() {
        StringBuilder text = new StringBuilder();
        values.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
