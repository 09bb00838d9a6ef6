package io.splashdam.pipeline.connector;

import java.util.List;
import java.util.Optional;

/**
 * Describes a sink in which a record changes only the fields that it has, as in the row of a table. If a record arrives behind a newer
 * one of its row from another partition, the sink gets it without the fields of the newer record. Used by one thread only.
 */
public interface RowSink extends Sink {
    /** Returns the fields of the rows, or nothing if records do not replace rows. Called before each write. */
    Optional<RowFields> rowFields();

    /**
     * Names the fields of the JSON values that a sink writes to rows.
     *
     * @param key the fields that name the row which a record replaces; empty if the key of the record names it
     * @param all the fields that are written, including those of the key; empty if each field is written
     */
    record RowFields(List<String> key, List<String> all) {
        /** Copies the lists. */
        public RowFields {
            key = List.copyOf(key);
            all = List.copyOf(all);
        }
    }
}
