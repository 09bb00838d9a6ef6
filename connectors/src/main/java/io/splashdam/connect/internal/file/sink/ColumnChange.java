package io.splashdam.connect.internal.file.sink;

import static java.util.stream.Collectors.joining;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.format.Columns;
import java.util.HashMap;
import java.util.Map;

/**
 * Describes a record that has added a column or narrowed its type, so that a rewind can undo the change. Immutable.
 *
 * @param fileStarts the first offset of the first file of each partition that has the changed columns
 */
record ColumnChange(TopicPartition partition, long offset, Map<TopicPartition, Long> fileStarts, Columns before) {
    /** Reads the result of {@link #toLine}. */
    static ColumnChange parse(String line) throws BadFormat {
        String[] words = line.split(" ", 4);
        Map<TopicPartition, Long> fileStarts = new HashMap<>();
        for (String start : words[2].split(",", -1)) {
            String[] parts = start.split("=", 2);
            fileStarts.put(Written.parsePartition(parts[0]), Long.parseLong(parts[1]));
        }
        return new ColumnChange(
                Written.parsePartition(words[0]), Long.parseLong(words[1]), fileStarts, Columns.parse(words[3]));
    }

    /** Returns a line such as {@code orders-0 120 orders-0=100,orders-1=90 untyped {"id":"text"}}. */
    String toLine() {
        String starts = fileStarts.entrySet().stream()
                .map(start -> start.getKey() + "=" + start.getValue())
                .collect(joining(","));
        return partition + " " + offset + " " + starts + " " + before.toLine();
    }

    /** Returns true if a rewind to these offsets removes the record. */
    boolean isUndoneBy(Map<TopicPartition, Long> offsets) {
        return offset >= offsets.getOrDefault(partition, Long.MAX_VALUE);
    }
}
