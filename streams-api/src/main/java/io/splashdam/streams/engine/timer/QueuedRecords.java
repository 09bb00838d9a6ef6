package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.BufferedChange;
import io.splashdam.streams.engine.serde.Codec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes and reads the records that wait in a {@link DueQueue}. Owned by the task's thread. */
final class QueuedRecords {
    /** The numbers of queued records begin at the wall-clock time with this shift, so that they follow those of earlier runs. */
    private static final int NUMBER_BITS_PER_MS = 20;

    /** Limits the values that are read together. */
    private static final int MAX_BATCH_BYTES = 16 << 20;

    private final DueQueue queue;
    private final RecordsByKey byKey;
    private final String store;
    private final Codec<?> keys;
    private final Codec<?> values;
    private final ByteSink buffer = new ByteSink(256);

    private long number;

    @SuppressWarnings("ArrayRecordComponent")
    record Queued(byte[] entry, Row row) {}

    QueuedRecords(DueQueue queue, String store, Codec<?> keys, Codec<?> values) {
        this.queue = queue;
        this.byKey = new RecordsByKey(queue);
        this.store = store;
        this.keys = keys;
        this.values = values;
    }

    void add(byte[] key, Row in, long nowMs) {
        number = Math.max(number + 1, nowMs << NUMBER_BITS_PER_MS);
        byte[] value = in.value().isNull() ? null : in.value().toArray(values, buffer);
        var source = BufferedChange.Source.of(in.origin());
        buffer.clear();
        new BufferedChange(0, in.timestampMs(), source, in.headers(), null, null, value).write(buffer);
        byte[] entry = queue.entry(in.timestampMs(), number, key);
        queue.put(entry, Arrays.copyOf(buffer.array(), buffer.size()));
        byKey.onAdded(entry);
    }

    Row read(byte[] entry, byte[] key) {
        BufferedChange queued = BufferedChange.read(queue.value(entry), store);
        return new Row(
                Field.of(key, keys),
                Field.of(queued.value(), values),
                queued.timestampMs(),
                queued.headers(),
                queued.source().origin());
    }

    /** Deletes the first record of a key. */
    void delete(byte[] entry) {
        queue.delete(entry);
        byKey.onDeleted(entry);
    }

    /** Returns at most so many of the first records of a key that are before a time. It searches as many further entries of the queue. */
    List<Queued> ofKey(byte[] key, int maxCount, long beforeMs) {
        byKey.search(maxCount, beforeMs);
        List<Queued> found = new ArrayList<>();
        long bytes = 0;
        for (byte[] entry : byKey.of(key)) {
            if (found.size() == maxCount || bytes >= MAX_BATCH_BYTES || DueQueue.timeMs(entry) >= beforeMs) {
                break;
            }
            found.add(new Queued(entry, read(entry, key)));
            bytes += found.getLast().row.value().length();
        }
        return found;
    }
}
