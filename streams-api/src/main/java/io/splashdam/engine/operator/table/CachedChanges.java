package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.state.KeyValueStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;

/**
 * Keeps what a store does not know about its changes until the commit forwards them: the headers of each slot's last
 * record, the timestamps of deletions, and the order of the last writes.
 *
 * <p>Kafka Streams forwards cached changes in the order of their last writes. That order is kept for small commits,
 * such as those of the test driver. Larger commits use the order of the first writes, which costs nothing. Which
 * records such a commit contains depends on timing anyway.
 *
 * <p>Owned by the task's thread.
 */
public final class CachedChanges {
    private static final int MAX_ORDERED_WRITES = 256;

    private final KeyValueStore store;
    private final Map<Integer, List<Header>> headers = new HashMap<>();
    private final Map<Integer, Long> deletedAtMs = new HashMap<>();
    private final int[] writes = new int[MAX_ORDERED_WRITES];
    private int writeCount;

    /** The changed slots in the order of their last writes. Used only if {@link #isOrdered} is true. */
    private final int[] ordered = new int[MAX_ORDERED_WRITES];

    private boolean isOrdered;

    private CachedChanges(KeyValueStore store) {
        this.store = store;
    }

    /** Returns the instance that all operators share that write a store. */
    public static CachedChanges of(OperatorContext context, KeyValueStore store) {
        return context.shared("changes of " + store.name(), () -> new CachedChanges(store));
    }

    /** Notes that a record has written a slot. */
    public void onWrite(int slot, RecordBatch in, int row) {
        if (writeCount < MAX_ORDERED_WRITES) {
            writes[writeCount++] = slot;
        }
        List<Header> last = in.headers(row);
        if (!last.isEmpty()) {
            headers.put(slot, last);
        } else if (!headers.isEmpty()) {
            headers.remove(slot);
        }
    }

    /** Notes the timestamp of a record that has deleted a slot. */
    public void onDeletion(int slot, long timestampMs) {
        deletedAtMs.put(slot, timestampMs);
    }

    /** Notes that a slot was deleted without a record. */
    void onExpiry(int slot) {
        headers.remove(slot);
        deletedAtMs.remove(slot);
    }

    /** Prepares {@link #slot}, and returns the number of changed slots. */
    public int beginFlush() {
        int count = store.dirtyCount();
        isOrdered = writeCount < MAX_ORDERED_WRITES && count < MAX_ORDERED_WRITES;
        if (isOrdered) {
            for (int i = 0; i < count; i++) {
                ordered[i] = store.dirtySlot(i);
            }
            for (int i = 0; i < writeCount; i++) {
                moveToEnd(writes[i], count);
            }
        }
        return count;
    }

    private void moveToEnd(int slot, int count) {
        for (int i = 0; i < count; i++) {
            if (ordered[i] == slot) {
                System.arraycopy(ordered, i + 1, ordered, i, count - i - 1);
                ordered[count - 1] = slot;
                return;
            }
        }
    }

    /** Returns a changed slot by its position in the order in which the changes are forwarded. */
    public int slot(int index) {
        return isOrdered ? ordered[index] : store.dirtySlot(index);
    }

    /** Returns the headers of a slot's last record. */
    public List<Header> headers(int slot) {
        return headers.isEmpty() ? List.of() : headers.getOrDefault(slot, List.of());
    }

    /** Returns the timestamp of the record that has deleted a slot, or {@code otherwiseMs} if no record has. */
    public long deletedAtMs(int slot, long otherwiseMs) {
        return deletedAtMs.getOrDefault(slot, otherwiseMs);
    }

    /** Called when all changes have been forwarded. */
    public void endFlush() {
        headers.clear();
        deletedAtMs.clear();
        writeCount = 0;
    }
}
