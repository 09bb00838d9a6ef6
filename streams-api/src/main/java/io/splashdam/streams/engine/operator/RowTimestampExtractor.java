package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.TimeReader;
import io.splashdam.streams.engine.topology.SourceTimestampExtractor;
import org.jspecify.annotations.Nullable;

/** Extracts the timestamps of a source's records. */
@FunctionalInterface
public interface RowTimestampExtractor extends SourceTimestampExtractor {
    /**
     * Returns the timestamp of a record in milliseconds since 1970. The record is dropped if the result is negative.
     *
     * @param partitionTimeMs the highest timestamp of the partition's earlier records, or -1 for the first record
     */
    long timeMs(Origin origin, Row row, long partitionTimeMs);

    /** Returns a reader that finds the same timestamps in the bytes of readable values, or null if there is none. */
    default @Nullable TimeReader timeReader(Codec<?> values) {
        return null;
    }

    /** Returns the instance for a new task. By default, all tasks use the same one. */
    default RowTimestampExtractor forTask() {
        return this;
    }
}
