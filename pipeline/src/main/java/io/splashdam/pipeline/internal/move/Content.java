package io.splashdam.pipeline.internal.move;

import io.splashdam.pipeline.connector.SourceRecord;

/** Sums up the records of a topic. Used by one thread. */
final class Content {
    long records;
    long largestBytes;
    long oldestMs = Long.MAX_VALUE;
    long oldestUnreadMs = Long.MAX_VALUE;
    long newestMs;

    /** @param isUnread true if a group has yet to read the record */
    void add(SourceRecord record, boolean isUnread) {
        records++;
        largestBytes = Math.max(largestBytes, PartitionWriter.bytesOf(record));
        long timestampMs = record.timestampMs();
        if (timestampMs >= 0) {
            newestMs = Math.max(newestMs, timestampMs);
            oldestMs = Math.min(oldestMs, timestampMs);
            oldestUnreadMs = isUnread ? Math.min(oldestUnreadMs, timestampMs) : oldestUnreadMs;
        }
    }
}
