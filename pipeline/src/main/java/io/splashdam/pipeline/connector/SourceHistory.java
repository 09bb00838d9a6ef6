package io.splashdam.pipeline.connector;

import java.util.function.Predicate;

/** Lets a source read the topic to which it writes. Thread-safe. */
public interface SourceHistory {
    /**
     * Passes the committed records of all writers to a receiver, until the receiver returns false or the topic ends. Waits
     * for open transactions, so a source must not call this while it has records that are not committed.
     *
     * @param fromMs each partition begins at its first record with this timestamp or a later one; 0 reads all records
     */
    void read(long fromMs, Predicate<SourceRecord> receiver);
}
