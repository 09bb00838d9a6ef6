package io.splashdam.pipeline.connector;

import java.util.List;
import java.util.Optional;

/**
 * Lets the pipeline report a row that gets different values from two partitions, because such a row can be stale. Used by one
 * thread only.
 */
public interface RowSink extends Sink {
    /** Returns the fields of the rows, or nothing unless the value of a record names its row. Called after each write. */
    Optional<RowFields> rowFields();

    /**
     * Names the fields of the JSON values that a sink writes to rows.
     *
     * @param key the fields that name the row which a record replaces; not empty
     * @param all the fields that are written, including those of the key
     */
    record RowFields(List<String> key, List<String> all) {
        /** Copies the lists. */
        public RowFields {
            key = List.copyOf(key);
            all = List.copyOf(all);
        }
    }
}
