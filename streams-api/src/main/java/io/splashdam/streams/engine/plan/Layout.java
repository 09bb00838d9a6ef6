package io.splashdam.streams.engine.plan;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the decisions of the planner on which state depends. They are recorded, so that later runs and other instances
 * decide alike. Immutable.
 *
 * @param entries each pass has its own keys, which contain neither {@code =} nor a line break
 */
public record Layout(Map<String, String> entries) {
    /** The layout of an application that the planner has not laid out before. */
    public static final Layout NONE = new Layout(Map.of());

    /** Is {@link #INHERITED} or {@link #PLANNED} in each recorded layout. */
    public static final String ORIGIN = "origin";

    /** The application had state before the planner could rewrite it: in Kafka Streams, or with other settings. */
    static final String INHERITED = "inherited";

    static final String PLANNED = "planned";

    /** Begins the entry for a store of a processor that uses the keys of its records, as the user has declared. */
    public static final String KEYED = "keyed.";

    /** Begins the entry with the partitions that a rescale has given a repartition topic. They outlast its stores. */
    public static final String PARTITIONS = "partitions.";

    /**
     * Is present while stores may have a single task only because the application has had a single thread
     * (docs/internals/design/exchange.md).
     */
    public static final String ONE_THREAD = "one-thread";

    /** Copies the entries. */
    public Layout {
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    /** Returns an entry, or an empty text if it is absent. */
    public String get(String key) {
        return entries.getOrDefault(key, "");
    }

    /** Returns a copy with a further or a changed entry. */
    public Layout with(String key, String value) {
        Map<String, String> changed = new TreeMap<>(entries);
        changed.put(key, value);
        return new Layout(changed);
    }

    /** Returns the entry {@link #PARTITIONS} of a topic, or 0. */
    int partitions(String topic) {
        return Integer.parseInt(entries.getOrDefault(PARTITIONS + topic, "0"));
    }
}
