package io.splashdam.streams.engine.operator.table;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskThread;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a store does not know about its changes until the commit forwards them: the order of the last writes, the
 * position and headers of each slot's last record, and the timestamps of deletions.
 *
 * <p>As in Kafka Streams, changes are forwarded in the order of their last writes. The last change that a downstream
 * operator receives is therefore the same whenever commits happen.
 *
 * <p>Owned by the task's thread.
 */
public final class CachedChanges {
    private static final int FIRST_WRITES = 64;

    private final RawStore store;
    private final TaskThread thread;
    private final Map<Integer, List<Header>> headers = new HashMap<>();
    private final Map<Integer, Long> deletedAtMs = new HashMap<>();
    private final BitSet written = new BitSet();
    private final BitSet joined = new BitSet();
    private final Origin flushed = Origin.unknown();

    // A log of the writes since the last commit, which is compacted when it is full.
    private int[] slots = new int[FIRST_WRITES];
    private @Nullable TopicPartition[] partitions = new TopicPartition[FIRST_WRITES];
    private long[] offsets = new long[FIRST_WRITES];
    private int count;

    private int reportedCount;

    /** Receives the changes of a commit. */
    @FunctionalInterface
    public interface Receiver {
        /** Receives a changed slot with the position and headers of the record that has written it last. */
        void accept(int slot, @Nullable Origin origin, List<Header> headers);
    }

    private CachedChanges(RawStore store, TaskThread thread) {
        this.store = store;
        this.thread = thread;
    }

    /** Returns the instance that all operators share that write a store. */
    public static CachedChanges of(OperatorContext context, RawStore store) {
        return context.shared("changes of " + store.name(), () -> new CachedChanges(store, context.thread()));
    }

    /** Notes that a record has written a slot. */
    // References are written only if they change, because the garbage collector has to track each write.
    @SuppressWarnings("ReferenceEquality")
    public void onWrite(int slot, Row in) {
        if (count == slots.length) {
            makeRoom();
        }
        Origin origin = in.origin();
        slots[count] = slot;
        TopicPartition partition = origin == null ? null : origin.partition();
        if (partitions[count] != partition) {
            partitions[count] = partition;
        }
        offsets[count++] = origin == null ? Origin.NO_OFFSET : origin.offset();
        if (!in.headers().isEmpty()) {
            headers.put(slot, in.headers());
        } else if (!headers.isEmpty()) {
            headers.remove(slot);
        }
        if (store.dirtyCount() > reportedCount) {
            thread.onChangesCached(store.dirtyCount() - reportedCount);
            reportedCount = store.dirtyCount();
        }
    }

    private void makeRoom() {
        compact();
        if (count > slots.length / 4) {
            slots = Arrays.copyOf(slots, 2 * slots.length);
            partitions = Arrays.copyOf(partitions, slots.length);
            offsets = Arrays.copyOf(offsets, slots.length);
        }
    }

    /** Removes all but the last write of each slot. */
    private void compact() {
        written.clear();
        int first = count;
        for (int i = count - 1; i >= 0; i--) {
            if (!written.get(slots[i])) {
                written.set(slots[i]);
                first--;
                slots[first] = slots[i];
                partitions[first] = partitions[i];
                offsets[first] = offsets[i];
            }
        }
        count -= first;
        System.arraycopy(slots, first, slots, 0, count);
        System.arraycopy(partitions, first, partitions, 0, count);
        System.arraycopy(offsets, first, offsets, 0, count);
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

    /** Notes that another table has been joined with the value of a slot. */
    void onJoined(int slot) {
        joined.set(slot);
    }

    /** Returns true if downstream tables may contain a value that the slot has had since the last commit. */
    boolean wasJoined(int slot) {
        return joined.get(slot);
    }

    /** Returns the timestamp of the record that has deleted a slot, or {@code otherwiseMs} if no record has. */
    public long deletedAtMs(int slot, long otherwiseMs) {
        return deletedAtMs.getOrDefault(slot, otherwiseMs);
    }

    /** Passes on all changed slots. Those that the table's operators have not written come first. */
    public void flush(Receiver receiver) {
        compact();
        for (int i = 0, others = store.dirtyCount() - count; others > 0; i++) {
            if (!written.get(store.dirtySlot(i))) {
                receiver.accept(store.dirtySlot(i), null, List.of());
                others--;
            }
        }
        for (int i = 0; i < count; i++) {
            store.prefetch(slots, i, count);
            TopicPartition partition = partitions[i];
            receiver.accept(
                    slots[i],
                    partition == null ? null : flushed.moveTo(partition, offsets[i] < 0 ? null : partition, offsets[i]),
                    headers.isEmpty() ? List.of() : headers.getOrDefault(slots[i], List.of()));
        }
        headers.clear();
        deletedAtMs.clear();
        joined.clear();
        count = 0;
        reportedCount = 0;
    }
}
