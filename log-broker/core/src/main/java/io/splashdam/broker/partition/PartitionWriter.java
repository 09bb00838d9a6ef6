package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.log.LogAppender;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TimestampType;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.producer.SequenceCheck;
import io.splashdam.broker.producer.UnknownProducers;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Appends to a partition the batches that its role and the state of their producer allow. Owned by the append thread.
 */
public final class PartitionWriter {
    private static final SequenceCheck NOT_IN_TRANSACTION = new SequenceCheck.Rejected(
            ErrorCode.INVALID_TXN_STATE,
            "The partition is not part of an open transaction of this producer. The transaction has ended, or the "
                    + "partition was not added to it.");

    /**
     * The result for a marker without an open transaction. It is acknowledged but not written, so it does not increase
     * a producer epoch either. A cluster writes such markers, because they fence batches that are still on their way.
     */
    private static final SequenceCheck NOTHING_TO_END = new SequenceCheck.Duplicate(-1, -1, -1);

    private final Partition partition;
    private final PartitionLog log;
    private final LogAppender appender;
    private final boolean isReplicated;
    private final BatchView view = new BatchView();
    private final Admission admission = new Admission();
    private NewProducers newProducers = NewProducers.unlimited();
    private Budget.Ledger ledger = newProducers.budget().newLedger();
    private UnknownProducers unknownProducers = new UnknownProducers(ledger);

    /** The owners of the producers whose first batches are staged, by producer id. */
    private final Map<Long, Owner> stagedProducers = new HashMap<>();

    /** The epoch by producer id, of each producer with an open transaction. Written by the append thread. */
    private final Map<Long, Short> openTransactions = new ConcurrentHashMap<>();

    private final List<TransactionStep> stagedTransactions = new ArrayList<>();
    private boolean isMarkedForWrite;

    /** Not volatile, because it is written for each batch, and readers tolerate an outdated value. */
    private long admittedRecords;

    /** The effect of a staged batch on its producer's transaction: the batch either continues or ends it. */
    private record TransactionStep(long producerId, short epoch, boolean isEnd) {}

    PartitionWriter(Partition partition, PartitionLog log, boolean isReplicated) {
        this.partition = partition;
        this.log = log;
        this.appender = log.appender();
        this.isReplicated = isReplicated;
    }

    /** Counts and limits the producers of the partition. Must be called before the append thread uses it. */
    void limitProducers(NewProducers limit) {
        newProducers = limit;
        ledger = limit.budget().newLedger();
        unknownProducers = new UnknownProducers(ledger);
        appender.producers().countIn(ledger);
    }

    /** Stops counting the producers, because the partition is replaced or deleted. May be called by any thread. */
    void releaseProducers() {
        ledger.close();
    }

    /**
     * Returns whether the partition knows a producer or has room for it. A coordinator must ask before it writes,
     * because {@link #admit} does not limit internal topics.
     */
    public boolean admitProducer(long producerId, Owner owner) {
        return owner.isNone()
                || appender.producers().contains(producerId)
                || newProducers.budget().admit(owner, 1, partition);
    }

    /** Removes the producers that have written nothing for {@code producer.id.expiration.ms}. */
    public void expireProducers(long nowMs, long expirationMs) {
        unknownProducers.clear();
        appender.expireProducers(nowMs, expirationMs);
    }

    /** Returns whether the partition knows any producer. May be called by any thread. */
    public boolean hasProducers() {
        return ledger.total() > 0;
    }

    /**
     * Checks whether batches may be appended, and stages them if so.
     *
     * @param batches whole, validated batches of one producer
     * @param client the user for whom a new producer is counted
     * @return the result, valid until the next call
     */
    public Admission admit(ByteBuffer batches, AppendRule rule, Owner client, long nowMs) {
        if (partition.isClosed() || partition.isLeader() == (rule == AppendRule.COPY)) {
            return admission.rejected(
                    partition.errorWhenClosed(), isReplicated ? Leadership.NOT_LEADER : "The topic has been deleted.");
        }
        if (rule == AppendRule.COPY) {
            appender.stageCopied(batches);
            return admission.staged(log.endOffset(), -1);
        }
        Leadership leadership = partition.leadership();
        if (leadership != null && leadership.isUnderMinIsr() && rule.requiresAllReplicas()) {
            return admission.rejected(ErrorCode.NOT_ENOUGH_REPLICAS, leadership.describeUnderMinIsr());
        }
        long records = 0;
        Owner newOwner = null;
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            view.wrap(batches, at);
            records += view.isControl() ? 0 : view.count();
            if (view.hasProducerId()) {
                if (!appender.producers().contains(view.producerId())) {
                    newOwner = view.isControl() ? NewProducers.MARKERS : client;
                }
                SequenceCheck check = newOwner == null ? check(rule) : checkNew(rule, newOwner);
                if (check instanceof SequenceCheck.Duplicate duplicate) {
                    return admission.duplicate(duplicate.baseOffset(), logAppendTime(duplicate.timestampMs()));
                }
                if (check instanceof SequenceCheck.Rejected rejected) {
                    return admission.rejected(rejected.error(), rejected.message());
                }
            }
        }
        admittedRecords += records;
        noteTransactions(batches);
        long baseOffset = appender.stage(batches, partition.leaderEpoch(), nowMs);
        if (newOwner != null) {
            stagedProducers.put(view.producerId(), newOwner);
            appender.producers().setOwner(view.producerId(), newOwner);
        }
        return admission.staged(baseOffset, logAppendTime(nowMs));
    }

    /** Returns how many records this leader has admitted, without transaction markers. May be called by any thread. */
    public long admittedRecords() {
        return admittedRecords;
    }

    /** Checks the batch in {@link #view}, whose producer the partition does not know. */
    private SequenceCheck checkNew(AppendRule rule, Owner owner) {
        if (view.isControl() && !isReplicated) {
            return NOTHING_TO_END;
        }
        SequenceCheck room = partition.topic().equals(ClusterImage.OFFSETS_TOPIC)
                ? SequenceCheck.IN_SEQUENCE
                : newProducers.check(partition, view.producerId(), owner);
        if (room != SequenceCheck.IN_SEQUENCE) {
            return room;
        }
        boolean mayStartAnywhere = !view.isControl() && (!view.isTransactional() || rule == AppendRule.VERIFIED);
        return isReplicated && mayStartAnywhere
                ? unknownProducers.check(view.producerId(), view.baseSequence(), owner)
                : check(rule);
    }

    /** Checks the sequence number and transaction of the batch in {@link #view}. */
    private SequenceCheck check(AppendRule rule) {
        ProducerStates producers = appender.producers();
        if (view.isControl()) {
            EndTransactionMarker marker = EndTransactionMarker.of(view);
            if (marker == null || (!isReplicated && !producers.hasOpenTransaction(view.producerId()))) {
                return NOTHING_TO_END;
            }
            return producers.checkMarker(
                    view.producerId(), view.producerEpoch(), marker.coordinatorEpoch(), rule == AppendRule.MARKER_V2);
        }
        SequenceCheck check = producers.check(view, rule == AppendRule.VERIFIED_V2);
        boolean needsTransaction = view.isTransactional() && !rule.isVerified();
        return check == SequenceCheck.IN_SEQUENCE
                        && needsTransaction
                        && !producers.hasOpenTransaction(view.producerId(), view.producerEpoch())
                ? NOT_IN_TRANSACTION
                : check;
    }

    private void noteTransactions(ByteBuffer batches) {
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            view.wrap(batches, at);
            if (view.isTransactional() && view.hasProducerId()) {
                stagedTransactions.add(new TransactionStep(view.producerId(), view.producerEpoch(), view.isControl()));
            }
        }
    }

    private long logAppendTime(long timestampMs) {
        return log.config().timestampType() == TimestampType.LOG_APPEND_TIME ? timestampMs : -1;
    }

    /**
     * Marks the partition as having staged batches. Returns true for the first call since the last write, so that the
     * caller adds it only once to its list of partitions to write.
     */
    public boolean markForWrite() {
        boolean first = !isMarkedForWrite;
        isMarkedForWrite = true;
        return first;
    }

    /** Writes the staged batches to the log. */
    public WrittenBatches writeStaged(long nowMs) throws IOException {
        return writeStaged(nowMs, false);
    }

    /**
     * Writes the staged batches to the log.
     *
     * @param isAtomic whether they are part of an atomic append, valid only together with its journal entry
     */
    public WrittenBatches writeStaged(long nowMs, boolean isAtomic) throws IOException {
        isMarkedForWrite = false;
        try {
            WrittenBatches writtenBatches = appender.writeStaged(nowMs, isAtomic);
            stagedTransactions.forEach(this::take);
            if (!stagedProducers.isEmpty()) {
                // A roll of the segment has created their states again.
                stagedProducers.forEach(appender.producers()::setOwner);
            }
            return writtenBatches;
        } finally {
            stagedTransactions.clear();
            stagedProducers.clear();
        }
    }

    private void take(TransactionStep step) {
        if (step.isEnd()) {
            openTransactions.remove(step.producerId());
        } else {
            openTransactions.put(step.producerId(), step.epoch());
        }
    }

    /** Discards the batches that {@link #admit} has staged since the last write. */
    public void discardStaged() {
        isMarkedForWrite = false;
        stagedTransactions.clear();
        stagedProducers.clear();
        appender.discardStaged();
    }

    /**
     * Returns whether the producer has an open transaction in this partition, judging by the batches that have been
     * written. The next batch may end it. May be called by any thread.
     */
    public boolean isInTransaction(long producerId, short epoch) {
        Short open = openTransactions.get(producerId);
        return open != null && open == epoch;
    }
}
