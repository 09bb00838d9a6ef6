package io.splashdam.pipeline.internal.metadata;

import io.splashdam.streams.engine.log.OutputTransaction;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the committed records of a pipeline, and the changes that have been made here. It reads each partition once, when that is
 * first needed. Only changes that have an effect are written. Used by one thread at a time.
 */
public final class Metadata {
    private final PipelineRecords records;
    private final String namePrefix;

    /** The encoded values, by partition and key. */
    private final Map<Integer, Map<String, String>> partitions = new HashMap<>();

    /** The same for the changes that have not been written. An empty value deletes its key. */
    private final Map<Integer, Map<String, String>> changes = new HashMap<>();

    Metadata(PipelineRecords records, String namePrefix) {
        this.records = records;
        this.namePrefix = namePrefix;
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

    public <T> Metadata put(RecordType<T> type, String name, T value) {
        String text = type.encoder().apply(value);
        return text.equals(partitionOf(type).put(type.key(name), text)) ? this : change(type, name, text);
    }

    public Metadata delete(RecordType<?> type, String name) {
        return partitionOf(type).remove(type.key(name)) == null ? this : change(type, name, "");
    }

    /** Changes the records with some names. Missing records are left out. */
    public <T> Metadata update(RecordType<T> type, Collection<String> names, BiFunction<String, T, T> change) {
        for (String name : names) {
            get(type, name).ifPresent(value -> put(type, name, change.apply(name, value)));
        }
        return this;
    }

    /** Frees the heap that the records of a type take. From now on, they may only be {@linkplain #overwrite overwritten}. */
    public void forget(RecordType<?> type) {
        String start = type.key("");
        partitionOf(type).keySet().removeIf(key -> key.startsWith(start));
    }

    /** Changes a record, and keeps the value only until it is written. Null deletes the record. */
    public <T> void overwrite(RecordType<T> type, String name, @Nullable T value) {
        change(type, name, value == null ? "" : type.encoder().apply(value));
    }

    /** Writes the changes, and returns when they are durable. */
    public void write() {
        records.write(changes);
        changes.clear();
    }

    /** Writes the changes with the next commit of a transaction. The topic must exist. */
    public void write(OutputTransaction transaction) {
        records.write(changes, transaction);
        changes.clear();
    }

    private Metadata change(RecordType<?> type, String name, String text) {
        changes.computeIfAbsent(type.partition(), any -> new LinkedHashMap<>()).put(type.key(name), text);
        return this;
    }

    private Map<String, String> partitionOf(RecordType<?> type) {
        return partitions.computeIfAbsent(type.partition(), partition -> {
            Map<String, String> values = records.readPartition(partition);
            values.keySet().removeIf(key -> !key.startsWith(namePrefix, key.indexOf('/') + 1));
            return values;
        });
    }
}
