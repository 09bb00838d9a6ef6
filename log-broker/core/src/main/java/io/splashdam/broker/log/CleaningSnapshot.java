package io.splashdam.broker.log;

import io.splashdam.broker.producer.LastRecord;
import java.util.Map;

/**
 * Holds the state of a log's append side that a cleaning must take into account, as it was when the cleaning began.
 *
 * @param producers the last records of each producer by its id. The batches that contain them are kept, if necessary
 *     without records
 * @param firstOpenTransactionOffset the start of the oldest open transaction. Records from here on are not cleaned
 * @param endOffset the log end offset. No segment is replaced before all records below it are on the disk: after a
 *     crash, an earlier batch could otherwise be the last one of its producer again
 * @param truncations the number of truncations of the log. If it changes, the cleaning is aborted
 */
public record CleaningSnapshot(
        Map<Long, LastRecord> producers, long firstOpenTransactionOffset, long endOffset, int truncations) {}
