package io.splashdam.streams.engine.timer;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups the first records of a {@link DueQueue} by their keys. A search continues where the last one has ended, so a late batch is searched only
 * once, however many keys it has. Owned by the task's thread.
 */
final class RecordsByKey {
    private static final int MAX_RECORDS = 1 << 17;

    private final DueQueue queue;

    /** The entries of all records before {@link #unsearched}, in the order of the queue. */
    private final Map<ByteBuffer, Deque<byte[]>> entries = new HashMap<>();

    private int count;
    private byte[] unsearched;

    RecordsByKey(DueQueue queue) {
        this.queue = queue;
        this.unsearched = queue.startOf(0);
    }

    /** Searches at most so many further entries, as far as they are before a time. */
    void search(int maxEntries, long beforeMs) {
        List<byte[]> next = queue.from(unsearched, Math.min(maxEntries, MAX_RECORDS - count), beforeMs);
        for (byte[] entry : next) {
            if (!DueQueue.isTimer(entry)) {
                entries.computeIfAbsent(keyOf(entry), _ -> new ArrayDeque<>(1)).add(entry);
                count++;
            }
        }
        if (!next.isEmpty()) {
            unsearched = Arrays.copyOf(next.getLast(), next.getLast().length + 1);
        }
    }

    /** Returns the entries of the first records of a key, as far as they have been searched. */
    Collection<byte[]> of(byte[] key) {
        return entries.get(ByteBuffer.wrap(key)) instanceof Deque<byte[]> found ? found : List.of();
    }

    void onAdded(byte[] entry) {
        if (Arrays.compareUnsigned(entry, unsearched) < 0) {
            entries.clear();
            count = 0;
            unsearched = queue.startOf(0);
        }
    }

    /** Called with the first record of its key. */
    void onDeleted(byte[] entry) {
        if (count > 0 && entries.get(keyOf(entry)) instanceof Deque<byte[]> ofKey) {
            ofKey.removeFirst();
            count--;
            if (ofKey.isEmpty()) {
                entries.remove(keyOf(entry));
            }
        }
    }

    private static ByteBuffer keyOf(byte[] entry) {
        return ByteBuffer.wrap(entry, DueQueue.KEY_AT, entry.length - DueQueue.KEY_AT);
    }
}
