package io.splashdam.pipeline.records;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Collects records that are written together. A later change of a record replaces an earlier one. Used by one thread. */
public final class Changes {
    /** The encoded values, by partition and key. An empty value deletes its key. */
    final Map<Integer, Map<String, String>> partitions = new TreeMap<>();

    public <T> Changes put(RecordType<T> type, String name, T value) {
        return set(type, name, type.encoder().apply(value));
    }

    public <T> Changes putAll(RecordType<T> type, Map<String, T> valuesByName) {
        valuesByName.forEach((name, value) -> put(type, name, value));
        return this;
    }

    public Changes delete(RecordType<?> type, String name) {
        return set(type, name, "");
    }

    private Changes set(RecordType<?> type, String name, String text) {
        partitions
                .computeIfAbsent(type.partition(), any -> new LinkedHashMap<>())
                .put(type.key(name), text);
        return this;
    }
}
