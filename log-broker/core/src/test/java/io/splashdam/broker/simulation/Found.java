package io.splashdam.broker.simulation;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Holds the content of a log after a restart: the value of each record by its offset.
 *
 * @param epochs the leader epochs of the batches, each with its first offset
 * @param foldsFromStart whether {@code fold} has seen all batches that were ever in the log
 * @param newestOfKey in a compacted log, the offset of the last record of each key
 */
record Found(
        PartitionLog log,
        TreeMap<Long, Long> values,
        long nextOffset,
        ProducerStates fold,
        TreeMap<Integer, Long> epochs,
        boolean foldsFromStart,
        long nowMs,
        Map<Long, Long> newestOfKey) {
    /**
     * Returns whether compaction may have removed a record: its key has a later record, or the record is an expired
     * tombstone or was deleted by one.
     */
    boolean mayLack(History history, Map.Entry<Long, Long> record) {
        // Compaction never moves the end of a log back.
        if (record.getKey() >= nextOffset()) {
            return false;
        }
        long key = History.keyOf(record.getValue());
        if (newestOfKey.getOrDefault(key, -1L) > record.getKey()) {
            return true;
        }
        Set<Long> unknown = new HashSet<>(history.sent());
        for (Map.Entry<Long, Long> acknowledged : history.acknowledged().entrySet()) {
            unknown.remove(acknowledged.getValue());
            if (acknowledged.getKey() >= record.getKey() && isOldTombstone(history, acknowledged.getValue(), key)) {
                return true;
            }
        }
        return unknown.stream().anyMatch(sent -> isOldTombstone(history, sent, key));
    }

    private boolean isOldTombstone(History history, long value, long key) {
        return history.isTombstone(value)
                && History.keyOf(value) == key
                && history.sentMs(value) + history.config().compaction().deleteRetentionMs() <= nowMs;
    }

    static Found in(PartitionLog log, long nowMs) throws IOException {
        TreeMap<Long, Long> values = new TreeMap<>();
        TreeMap<Integer, Long> epochs = new TreeMap<>();
        ProducerStates fold = new ProducerStates();
        BatchView batch = new BatchView();
        RecordCursor cursor = new RecordCursor();
        long offset = log.startOffset();
        boolean foldsFromStart = offset == 0;
        while (offset < log.endOffset()) {
            LogSlice slice = log.read(offset, 4096, Long.MAX_VALUE, true);
            ByteBuffer bytes = slice.read();
            slice.release();
            if (!bytes.hasRemaining() && log.config().compact()) {
                // A checker decides whether this is allowed.
                break;
            }
            if (!bytes.hasRemaining()) {
                throw new AssertionError(
                        "Expected batches of " + log + " at offset " + offset + ", but there are none");
            }
            for (int at = 0; at < bytes.limit(); at += batch.sizeBytes()) {
                if (!batch.wrap(bytes, at).isValid()) {
                    throw new AssertionError(
                            "Expected a sound batch of " + log + " after offset " + offset + ", but found " + batch);
                }
                fold.append(batch);
                epochs.putIfAbsent(batch.leaderEpoch(), batch.baseOffset());
                cursor.open(batch);
                while (cursor.next()) {
                    if (cursor.record().offset() >= log.startOffset()) {
                        values.put(cursor.record().offset(), SimulatedProducer.idOf(cursor.record()));
                    }
                }
                offset = batch.nextOffset();
            }
        }
        Map<Long, Long> newestOfKey = new HashMap<>();
        if (log.config().compact()) {
            values.forEach((at, value) -> newestOfKey.put(History.keyOf(value), at));
        }
        return new Found(log, values, offset, fold, epochs, foldsFromStart, nowMs, newestOfKey);
    }
}
