package io.splashdam.pipeline.records;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Holds the committed records of a pipeline. It reads each partition once, when that is first needed. Used by one thread. */
public final class Snapshot {
    private final Function<Integer, Map<String, String>> reader;
    private final Map<Integer, Map<String, String>> partitions = new HashMap<>();

    Snapshot(Function<Integer, Map<String, String>> reader) {
        this.reader = reader;
    }

    public <T> Optional<T> get(RecordType<T> type, String name) {
        return Optional.ofNullable(partitionOf(type).get(type.key(name))).map(type.decoder());
    }

    /** Returns the records of a type by their names, in the order in which the names appear in the topic. */
    public <T> Map<String, T> all(RecordType<T> type) {
        return under(type, "");
    }

    /** Returns those of {@link #all} records whose names have a prefix, by the rest of their names. */
    public <T> Map<String, T> under(RecordType<T> type, String prefix) {
        String start = type.key(prefix);
        Map<String, T> found = new LinkedHashMap<>();
        partitionOf(type).forEach((key, text) -> {
            if (key.startsWith(start)) {
                found.put(key.substring(start.length()), type.decoder().apply(text));
            }
        });
        return found;
    }

    private Map<String, String> partitionOf(RecordType<?> type) {
        return partitions.computeIfAbsent(type.partition(), reader);
    }
}
