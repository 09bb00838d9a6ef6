package io.splashdam.broker.producer;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.producer.SequenceCheck.Duplicate;
import io.splashdam.broker.producer.SequenceCheck.Rejected;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.record.Sequences;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the state of all producers of a partition. {@link #check} validates a client's batch, and {@link #append}
 * applies a batch that is in the log. The rules are those of Kafka 4.4 (KIP-98, KIP-360, KIP-890).
 *
 * <p>Owned by the append thread, or by recovery before the append thread starts.
 */
public final class ProducerStates {
    /** The value of {@link #firstOpenTransactionOffset} if no transaction is open. */
    public static final long NO_OFFSET = -1L;

    private final ProducerTable producers = new ProducerTable();

    /** The producers with an open transaction, by the first offset of the transaction. */
    private final TreeMap<Long, ProducerEntry> openTransactions = new TreeMap<>();

    /** The previous state of each entry that the current group has changed, the newest last. */
    private final Deque<Saved> undo = new ArrayDeque<>();

    private int group;
    private boolean isGroupOpen;

    /** The state of an entry before the group; {@code before} is null if the producer was new. */
    private record Saved(long producerId, @Nullable ProducerEntry before) {}

    /** Returns the number of producers. */
    public int producerCount() {
        return producers.size();
    }

    /** Counts the producers in this ledger from now on. */
    public void countIn(Budget.Ledger ledger) {
        producers.countIn(ledger);
    }

    /** Takes over the ledger of the states that these replace, and the owners of the producers that both know. */
    public void replace(ProducerStates former) {
        former.producers.forEach(entry -> setOwner(entry.producerId, entry.owner));
        Budget.Ledger ledger = former.producers.ledger();
        former.producers.countIn(null);
        producers.countIn(ledger);
    }

    /** Sets the user for whom a producer is counted, if the producer is known. */
    public void setOwner(long producerId, Owner owner) {
        ProducerEntry entry = producers.get(producerId);
        if (entry != null && !entry.owner.equals(owner)) {
            producers.setOwner(entry, owner);
        }
    }

    /** Checks whether a client's batch may be appended. Its offsets are ignored, because they are not assigned yet. */
    public SequenceCheck check(BatchView batch) {
        return check(batch, false);
    }

    /**
     * Checks whether a client's batch may be appended.
     *
     * @param isFirstZero whether the producer gets a new epoch for each transaction, so that a producer without batches
     *     in this partition must start with sequence 0
     */
    public SequenceCheck check(BatchView batch, boolean isFirstZero) {
        if (!batch.hasProducerId()) {
            return SequenceCheck.IN_SEQUENCE;
        }
        ProducerEntry entry = producers.get(batch.producerId());
        boolean hasWritten = entry != null && entry.hasBatches();
        if (isFirstZero && batch.isTransactional() && batch.baseSequence() > 0 && !hasWritten) {
            return new Rejected(
                    ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    "Expected producer " + batch.producerId() + " to begin with sequence 0, but found "
                            + batch.baseSequence());
        }
        return entry == null ? SequenceCheck.IN_SEQUENCE : check(batch, entry);
    }

    /**
     * Checks whether a transaction marker may be appended.
     *
     * @param isVersion2 whether the coordinator raises the epoch with each marker (KIP-890). Then a marker with the
     *     current epoch is late and rejected while a transaction is open. If none is open, it is a harmless retry.
     */
    public SequenceCheck checkMarker(long producerId, short epoch, int coordinatorEpoch, boolean isVersion2) {
        ProducerEntry entry = producers.get(producerId);
        if (entry == null) {
            return SequenceCheck.IN_SEQUENCE;
        }
        boolean isLate = isVersion2 && epoch == entry.epoch && entry.hasTransaction();
        if (epoch < entry.epoch || isLate) {
            return staleEpoch(entry, epoch);
        }
        if (coordinatorEpoch < entry.coordinatorEpoch) {
            return new Rejected(
                    ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                    "Expected a coordinator epoch from " + entry.coordinatorEpoch + " on for producer " + producerId
                            + ", but found " + coordinatorEpoch);
        }
        return SequenceCheck.IN_SEQUENCE;
    }

    private static SequenceCheck check(BatchView batch, ProducerEntry entry) {
        short epoch = batch.producerEpoch();
        int firstSequence = batch.baseSequence();
        if (epoch < entry.epoch) {
            return staleEpoch(entry, epoch);
        }
        // Batches of a transaction coordinator have an epoch, but no sequence numbers.
        if (firstSequence != BatchView.NO_SEQUENCE) {
            if (epoch > entry.epoch && firstSequence != 0 && entry.epoch != BatchView.NO_PRODUCER_EPOCH) {
                return outOfOrder(entry, "0 with the new epoch " + epoch, firstSequence);
            }
            int known = epoch == entry.epoch ? entry.find(firstSequence, batch.lastSequence()) : -1;
            if (known >= 0) {
                return new Duplicate(entry.firstOffset(known), entry.lastOffset(known), entry.timestampMs(known));
            }
            if (epoch == entry.epoch && !Sequences.follows(entry.lastSequence(), firstSequence)) {
                return outOfOrder(entry, "the one after " + entry.lastSequence(), firstSequence);
            }
        }
        if (entry.hasTransaction() && !batch.isTransactional()) {
            return new Rejected(
                    ErrorCode.INVALID_TXN_STATE,
                    "Expected transactional records, because producer " + entry.producerId
                            + " has an open transaction since offset " + entry.transactionFirstOffset
                            + ", but found records outside of a transaction");
        }
        return SequenceCheck.IN_SEQUENCE;
    }

    private static Rejected staleEpoch(ProducerEntry entry, short epoch) {
        return new Rejected(
                ErrorCode.INVALID_PRODUCER_EPOCH,
                "Expected an epoch from " + entry.epoch + " on for producer " + entry.producerId + ", but found "
                        + epoch);
    }

    private static Rejected outOfOrder(ProducerEntry entry, String expected, int found) {
        return new Rejected(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "Expected sequence " + expected + " from producer " + entry.producerId + ", but found " + found);
    }

    /**
     * Applies a batch that was appended to the log. Returns the transaction that it has ended, or null if it is not a
     * marker that ends a transaction.
     */
    public @Nullable CompletedTransaction append(BatchView batch) {
        if (!batch.hasProducerId()) {
            return null;
        }
        if (batch.isControl()) {
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            return marker == null ? null : endTransaction(batch, marker);
        }
        ProducerEntry entry = entryToChange(batch.producerId());
        entry.moveToEpoch(batch.producerEpoch());
        int offsetDelta = batch.lastOffsetDelta();
        entry.addBatch(batch.lastSequence(), batch.lastOffset(), offsetDelta, batch.maxTimestamp());
        entry.lastTimestampMs = batch.maxTimestamp();
        if (batch.isTransactional() && !entry.hasTransaction()) {
            entry.transactionFirstOffset = batch.baseOffset();
            openTransactions.put(entry.transactionFirstOffset, entry);
        }
        return null;
    }

    private @Nullable CompletedTransaction endTransaction(BatchView batch, EndTransactionMarker marker) {
        ProducerEntry entry = entryToChange(batch.producerId());
        long firstOffset = entry.transactionFirstOffset;
        entry.moveToEpoch(batch.producerEpoch());
        entry.coordinatorEpoch = marker.coordinatorEpoch();
        entry.lastTimestampMs = batch.maxTimestamp();
        entry.transactionFirstOffset = ProducerEntry.NO_TRANSACTION;
        if (firstOffset == ProducerEntry.NO_TRANSACTION) {
            return null;
        }
        openTransactions.remove(firstOffset);
        long stable = openTransactions.isEmpty() ? batch.nextOffset() : openTransactions.firstKey();
        return new CompletedTransaction(entry.producerId, firstOffset, batch.lastOffset(), !marker.isCommit(), stable);
    }

    /** Returns the first offset of the oldest open transaction, or {@link #NO_OFFSET}. */
    public long firstOpenTransactionOffset() {
        return openTransactions.isEmpty() ? NO_OFFSET : openTransactions.firstKey();
    }

    /** Returns whether the producer has an open transaction in this partition. */
    public boolean hasOpenTransaction(long producerId) {
        ProducerEntry entry = producers.get(producerId);
        return entry != null && entry.hasTransaction();
    }

    /** Returns whether the producer has a batch or a marker in this partition, and has not expired. */
    public boolean contains(long producerId) {
        return producers.get(producerId) != null;
    }

    /** Returns the coordinator epoch of the producer's last marker, or -1 if it has none. */
    public int coordinatorEpoch(long producerId) {
        ProducerEntry entry = producers.get(producerId);
        return entry == null ? ProducerEntry.NO_COORDINATOR_EPOCH : entry.coordinatorEpoch;
    }

    /** Returns the records that the log cleaner must keep, by producer id. */
    public Map<Long, LastRecord> lastRecords() {
        Map<Long, LastRecord> last = new HashMap<>();
        producers.forEach(entry -> last.put(
                entry.producerId,
                new LastRecord(entry.hasBatches() ? entry.lastOffset(entry.slot(0)) : -1, entry.epoch)));
        return last;
    }

    /** Returns whether the producer has an open transaction with this epoch in this partition. */
    public boolean hasOpenTransaction(long producerId, short epoch) {
        ProducerEntry entry = producers.get(producerId);
        return entry != null && entry.hasTransaction() && entry.epoch == epoch;
    }

    /** Returns whether any of the producers has an open transaction or has ended one. */
    public boolean hasTransactionalProducers() {
        boolean[] found = {!openTransactions.isEmpty()};
        producers.forEach(entry -> found[0] |= entry.hasMarker());
        return found[0];
    }

    /**
     * Removes producers that have no open transaction and have written nothing for {@code producer.id.expiration.ms}.
     */
    public void expire(long nowMs, long expirationMs) {
        if (producers.size() > 0) {
            producers.removeIf(entry -> !entry.hasTransaction() && nowMs - entry.lastTimestampMs >= expirationMs);
        }
    }

    /** Removes idle transactional producers of the users who hold too many. Must be called regularly, because it measures idle times. */
    public void expireEarly(long nowMs) {
        IdleProducers.expireEarly(producers, nowMs);
    }

    /**
     * Begins a group of appends, which {@link #rollbackGroup} can undo together. {@link #commitGroup} ends the group.
     */
    public void beginGroup() {
        commitGroup();
        isGroupOpen = true;
        group++;
    }

    /** Ends the group after it was written to disk. */
    public void commitGroup() {
        isGroupOpen = false;
        undo.clear();
    }

    /** Undoes all appends of the group, because it could not be written. */
    public void rollbackGroup() {
        isGroupOpen = false;
        while (!undo.isEmpty()) {
            restore(undo.removeLast());
        }
    }

    private void restore(Saved saved) {
        ProducerEntry now = producers.get(saved.producerId());
        if (now != null && now.hasTransaction()) {
            openTransactions.remove(now.transactionFirstOffset);
        }
        ProducerEntry before = saved.before();
        if (before == null) {
            producers.remove(saved.producerId());
            return;
        }
        load(before);
    }

    private ProducerEntry entryToChange(long producerId) {
        ProducerEntry entry = producers.get(producerId);
        if (isGroupOpen && (entry == null || entry.savedInGroup != group)) {
            undo.addLast(new Saved(producerId, entry == null ? null : entry.copy()));
        }
        if (entry == null) {
            entry = new ProducerEntry(producerId);
            producers.put(entry);
        }
        entry.savedInGroup = group;
        entry.idleSinceMs = ProducerEntry.JUST_USED;
        return entry;
    }

    /** Adds an entry from a snapshot, or restores its state from before a group. */
    void load(ProducerEntry entry) {
        producers.put(entry);
        if (entry.hasTransaction()) {
            openTransactions.put(entry.transactionFirstOffset, entry);
        }
    }

    /** Returns the state of all producers, sorted by producer id. */
    public List<ActiveProducer> active() {
        List<ActiveProducer> active = new ArrayList<>(producers.size());
        for (ProducerEntry entry : sortedEntries()) {
            active.add(new ActiveProducer(
                    entry.producerId,
                    entry.epoch,
                    entry.lastSequence(),
                    entry.lastTimestampMs,
                    entry.coordinatorEpoch,
                    entry.transactionFirstOffset));
        }
        return active;
    }

    ProducerEntry[] sortedEntries() {
        return producers.sorted();
    }

    /**
     * Returns the state as the content of a {@code .snapshot} file, which Kafka's tools can read. The same state always
     * gives the same bytes.
     */
    public byte[] snapshot() {
        return ProducerSnapshot.write(this);
    }

    /** Reads the content of a {@code .snapshot} file, which can also be one of Kafka's. */
    public static ProducerStates fromSnapshot(byte[] snapshot) throws CorruptSnapshotException {
        return ProducerSnapshot.read(snapshot);
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof ProducerStates other && Arrays.equals(sortedEntries(), other.sortedEntries());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(sortedEntries());
    }

    @Override
    public String toString() {
        return Arrays.toString(sortedEntries());
    }
}
