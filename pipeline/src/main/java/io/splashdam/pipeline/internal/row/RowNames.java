package io.splashdam.pipeline.internal.row;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a rollback and a sink which row a record writes (docs/internals/design/backups.md). Not part of the public API.
 * Immutable.
 */
public final class RowNames {
    private final RecordKey keys;

    public RowNames(List<String> keyColumns) {
        this.keys = new RecordKey(keyColumns, keyColumns, true);
    }

    /** Returns a text such as {@code ('2026-03-02', 'Oslo')}, or null if the record names no row without a schema. */
    public @Nullable String of(byte @Nullable [] key, byte @Nullable [] value) {
        try {
            return Arrays.stream(value == null ? keys.read(withoutQuotes(key)) : keys.readValue(value))
                    .map(part -> String.valueOf(part).replace("'", "''"))
                    .collect(Collectors.joining("', '", "('", "')"));
        } catch (BadRowException e) {
            return null;
        }
    }

    /** Returns the text of each key column, or null if the record names no row, or leaves a key column to the database. */
    public @Nullable List<String> parts(byte @Nullable [] key, byte @Nullable [] value) {
        try {
            List<@Nullable Object> parts =
                    Arrays.asList(value == null ? keys.read(withoutQuotes(key)) : keys.readValue(value));
            return parts.contains(null)
                    ? null
                    : parts.stream().map(String::valueOf).toList();
        } catch (BadRowException e) {
            return null;
        }
    }

    /** The deletion with the key {@code "PAID"} of an enum names the same row as a value with that constant. */
    private static byte @Nullable [] withoutQuotes(byte @Nullable [] key) {
        return key == null || key.length == 0 || key[0] != '"'
                ? key
                : KeyTypes.contentOf(new String(key, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
    }
}
