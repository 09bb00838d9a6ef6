package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which records of a topic and of a new reading have the same content. It is stored as JSON, so the names are part of the format.
 * Immutable.
 *
 * @param hasOtherColumns true if the origin has other columns now, or has them in another order
 * @param ignored the columns that only the old records or only the new ones have
 */
record SameRecords(boolean hasOtherColumns, Set<String> ignored) {

    /** Compares keys and values as they are. */
    static final SameRecords EQUAL = new SameRecords(false, Set.of());

    /** Compares the fields that an old and a new record have in common. */
    static SameRecords inColumnsOf(SourceRecord stored, SourceRecord present) {
        List<String> before = List.copyOf(Fields.of(stored).keySet());
        List<String> now = List.copyOf(Fields.of(present).keySet());
        if (before.equals(now) || Collections.disjoint(before, now)) {
            return EQUAL;
        }
        Set<String> ignored = Stream.concat(before.stream(), now.stream())
                .filter(name -> !before.contains(name) || !now.contains(name))
                .collect(Collectors.toSet());
        return new SameRecords(true, ignored);
    }

    /** Returns the fields that are compared. */
    private Map<String, String> fieldsOf(SourceRecord record) {
        Map<String, String> fields = new TreeMap<>(Fields.of(record));
        fields.keySet().removeAll(ignored);
        return fields;
    }

    /** Returns the hash of the content of a record. */
    long hash(SourceRecord record) {
        Map<String, String> fields = hasOtherColumns ? fieldsOf(record) : Map.of();
        return fields.isEmpty()
                ? RecordBag.hash(record)
                : RecordBag.hash(record.key(), fields.toString().getBytes(StandardCharsets.UTF_8));
    }
}
