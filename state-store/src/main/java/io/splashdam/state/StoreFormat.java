package io.splashdam.state;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Describes the format of a store's data. It is stored with the data. If a topology uses the name of an existing store
 * for something else, the difference is detected before the data is read.
 *
 * @param kind the kind of store
 * @param layout the layout of the values
 * @param segmentMs the length of a segment of the keys, see {@link StoreShape}
 * @param retainsDuplicates true for a window store with duplicates
 * @param keySerde name of the format of the keys, or null if it is unknown
 * @param valueSerde name of the format of the values, or null if it is unknown
 * @param sourceTopic the input topic that serves as the changelog, and to which the store's position refers; or null
 * @param changelogId the topic id of the changelog, or null if it is unknown
 */
public record StoreFormat(
        StoreShape.Kind kind,
        ValueLayout layout,
        long segmentMs,
        boolean retainsDuplicates,
        @Nullable String keySerde,
        @Nullable String valueSerde,
        @Nullable String sourceTopic,
        @Nullable String changelogId) {

    /** Describes the consequence of a difference between the stored format and the expected one. */
    public enum Compatibility {
        /** The data can be used. */
        COMPATIBLE,

        /** The changelog can be used but the data cannot, so the store must be restored. */
        RESTORE_REQUIRED,

        /** Neither the data nor the changelog can be used. */
        INCOMPATIBLE
    }

    /** Returns the format of a store whose serdes are unknown. */
    public static StoreFormat of(StoreSpec store) {
        StoreShape shape = store.shape();
        return new StoreFormat(
                shape.kind(),
                store.layout(),
                shape.segmentMs(),
                shape.retainsDuplicates(),
                null,
                null,
                store.sourceTopic(),
                null);
    }

    /** Returns the same format with the names of the formats of keys and values. Null means unknown. */
    public StoreFormat withSerdes(@Nullable String key, @Nullable String value) {
        return new StoreFormat(kind, layout, segmentMs, retainsDuplicates, key, value, sourceTopic, changelogId);
    }

    /** Returns the same format with the topic id of the changelog. Null means unknown. */
    public StoreFormat withChangelogId(@Nullable String id) {
        return new StoreFormat(kind, layout, segmentMs, retainsDuplicates, keySerde, valueSerde, sourceTopic, id);
    }

    /** Determines whether data with the format {@code stored} can be used with this format. */
    public Compatibility compatibilityWith(StoreFormat stored) {
        if (kind != stored.kind
                || retainsDuplicates != stored.retainsDuplicates
                || differs(keySerde, stored.keySerde)
                || differs(valueSerde, stored.valueSerde)) {
            return Compatibility.INCOMPATIBLE;
        }
        return layout == stored.layout
                        && segmentMs == stored.segmentMs
                        && Objects.equals(sourceTopic, stored.sourceTopic)
                        && !differs(changelogId, stored.changelogId)
                ? Compatibility.COMPATIBLE
                : Compatibility.RESTORE_REQUIRED;
    }

    /** Returns true if the store now has a changelog of its own, which lacks the rows that it got from an input topic. */
    public boolean losesSourceTopicOf(StoreFormat stored) {
        return sourceTopic == null && stored.sourceTopic != null;
    }

    private static boolean differs(@Nullable String expected, @Nullable String stored) {
        return expected != null && stored != null && !expected.equals(stored);
    }

    /** Returns a description for messages, such as "a window store with string keys and long values". */
    public String describe() {
        String name =
                (kind == StoreShape.Kind.KEY_VALUE ? "key-value" : kind.name().toLowerCase(Locale.ROOT)) + " store"
                        + (layout.hasHeaders() ? " (with headers)" : "")
                        + (retainsDuplicates ? " with duplicates" : "");
        StringBuilder text = new StringBuilder("a ").append(name);
        if (keySerde != null) {
            text.append(" with ").append(keySerde).append(" keys");
        }
        if (valueSerde != null) {
            text.append(keySerde != null ? " and " : " with ")
                    .append(valueSerde)
                    .append(" values");
        }
        return text.toString();
    }

    /** Returns the text that {@link #parse} reads. */
    public String toText() {
        Map<String, String> fields = new TreeMap<>();
        fields.put("kind", kind.name());
        fields.put("layout", layout.name());
        fields.put("segment.ms", Long.toString(segmentMs));
        fields.put("duplicates", Boolean.toString(retainsDuplicates));
        if (keySerde != null) {
            fields.put("key", keySerde);
        }
        if (valueSerde != null) {
            fields.put("value", valueSerde);
        }
        if (sourceTopic != null) {
            fields.put("source.topic", sourceTopic);
        }
        if (changelogId != null) {
            fields.put("changelog.id", changelogId);
        }
        StringBuilder text = new StringBuilder();
        fields.forEach(
                (name, value) -> text.append(name).append('=').append(value).append('\n'));
        return text.toString();
    }

    /** Parses the result of {@link #toText}. Fields that a later version added are ignored. */
    public static StoreFormat parse(String text) {
        Map<String, String> fields = new HashMap<>();
        text.lines().forEach(line -> {
            int equals = line.indexOf('=');
            fields.put(line.substring(0, Math.max(0, equals)), line.substring(equals + 1));
        });
        return new StoreFormat(
                StoreShape.Kind.valueOf(required(fields, "kind")),
                ValueLayout.valueOf(required(fields, "layout")),
                Long.parseLong(required(fields, "segment.ms")),
                Boolean.parseBoolean(required(fields, "duplicates")),
                fields.get("key"),
                fields.get("value"),
                fields.get("source.topic"),
                fields.get("changelog.id"));
    }

    private static String required(Map<String, String> fields, String name) {
        return Objects.requireNonNull(fields.get(name), () -> "Expected field " + name + " in " + fields);
    }
}
