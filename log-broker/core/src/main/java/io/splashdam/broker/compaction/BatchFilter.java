package io.splashdam.broker.compaction;

import io.splashdam.broker.producer.LastRecord;
import io.splashdam.broker.record.BatchRewriter;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.record.MalformedBatchException;
import io.splashdam.broker.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records of a compacted log are kept, batch by batch, from the log start offset to the end of the part
 * that is being cleaned. The rules are those of Kafka:
 * <ul>
 * <li>The newest record of each key is kept.
 * <li>Tombstones are kept until the delete horizon of their batch, which the first cleaning sets (KIP-534). The same
 * applies to transaction markers whose transaction has no records left. Unlike in Kafka, {@link Expiry} can keep both
 * for longer, and can remove commit markers earlier.
 * <li>The last batch of each producer and the last batch of the cleaned part are kept, if necessary without records.
 * </ul>
 *
 * <p>Offsets never change. Owned by one thread.
 *
 * <p>If some records of a batch cannot be decoded, the batch is rewritten with the records before them. Consumers then
 * no longer stop at this batch.
 */
public final class BatchFilter {
    private static final long NO_HORIZON = -1;

    private final KeyOffsets keys;
    private final Transactions.AbortedBatches aborted;
    private final Transactions.OpenProducers open = new Transactions.OpenProducers();
    private final Map<Long, LastRecord> producers;
    private final long end;
    private final Expiry expiry;
    private final long horizonMs;
    private final RecordCursor cursor = RecordCursor.skippingDamage();
    private final BatchRewriter rewriter = new BatchRewriter();
    private final BitSet survivors = new BitSet();

    private long expiredTo;
    private @Nullable MalformedBatchException damage;

    /**
     * Creates a filter for one cleaning of a log.
     *
     * @param end the end of the part that is being cleaned; batches from here on are kept unchanged
     * @param deleteRetentionMs the setting {@code delete.retention.ms}
     */
    public BatchFilter(
            KeyOffsets keys,
            Transactions transactions,
            Map<Long, LastRecord> producers,
            long end,
            Expiry expiry,
            long deleteRetentionMs) {
        this.keys = keys;
        this.aborted = transactions.abortedBatches();
        this.producers = producers;
        this.end = end;
        this.expiry = expiry;
        this.horizonMs = expiry.latestNowMs() + Math.min(deleteRetentionMs, Long.MAX_VALUE - expiry.latestNowMs());
    }

    /** Specifies what happens to a batch. */
    public enum BatchRetention {
        /** The batch is kept unchanged. */
        KEEP,
        /** The batch is removed. */
        DROP,
        /** The batch is replaced by {@link #rewritten}. */
        REWRITE
    }

    /** Decides on the next batch. Batches must be passed in the order of their offsets. */
    public BatchRetention decide(BatchView batch) {
        damage = null;
        if (batch.baseOffset() >= end) {
            return BatchRetention.KEEP;
        }
        return batch.isControl() ? decideMarker(batch) : decideRecords(batch);
    }

    /**
     * Returns the batch that replaces the last one, after {@link BatchRetention#REWRITE}. Valid until the next call of {@link
     * #decide}.
     */
    public ByteBuffer rewritten() {
        return rewriter.result();
    }

    /**
     * Returns why some records of the last batch could not be decoded, or null if all could. The undecodable records
     * are removed.
     */
    public @Nullable MalformedBatchException damage() {
        return damage;
    }

    /** Returns the offset after the last tombstone or marker that has been removed because it has expired, or 0. */
    public long expiredTo() {
        return expiredTo;
    }

    private BatchRetention decideMarker(BatchView batch) {
        boolean endsNothing = open.removeIfEmpty(batch);
        if (!endsNothing && batch.count() > 0) {
            return BatchRetention.KEEP;
        }
        boolean isObsolete = isReplicatedCommit(batch);
        if (!isObsolete && !batch.hasDeleteHorizon() && batch.count() > 0) {
            return rewriteAll(batch);
        }
        // Unlike Kafka, the marker is kept in the batch, because recovery needs it to restore the producer's epoch.
        boolean isNeeded = isLastOfProducer(batch) || batch.nextOffset() == end;
        if (isNeeded || !(isObsolete || hasExpired(batch))) {
            return BatchRetention.KEEP;
        }
        expiredTo = batch.nextOffset();
        return BatchRetention.DROP;
    }

    /** Consumers need only the markers of aborted transactions, so a commit marker is kept only for other replicas. */
    private boolean isReplicatedCommit(BatchView batch) {
        EndTransactionMarker marker = EndTransactionMarker.of(batch);
        return marker != null
                && marker.isCommit()
                && expiry.isFullyReplicated()
                && batch.nextOffset() <= expiry.keptFrom();
    }

    private BatchRetention decideRecords(BatchView batch) {
        open.add(batch);
        if (batch.count() == 0 || aborted.isAborted(batch)) {
            return dropOrEmpty(batch);
        }
        boolean keepsTombstones =
                !batch.hasDeleteHorizon() || !hasExpired(batch) || batch.nextOffset() > expiry.unreadFrom();
        boolean hasTombstone = false;
        survivors.clear();
        cursor.open(batch);
        // Records without a key are removed: they were written before the topic was compacted.
        keys.findNewest(cursor, survivors);
        damage = cursor.damage();
        cursor.restart();
        for (int index = 0; index < survivors.length() && cursor.next(); index++) {
            if (survivors.get(index) && !cursor.record().hasValue()) {
                hasTombstone = keepsTombstones;
                survivors.set(index, keepsTombstones);
                expiredTo = keepsTombstones ? expiredTo : cursor.record().offset() + 1;
            }
        }
        int kept = survivors.cardinality();
        if (kept == 0) {
            return dropOrEmpty(batch);
        }
        boolean needsHorizon = hasTombstone && !batch.hasDeleteHorizon();
        if (kept == batch.count() && !needsHorizon && damage == null) {
            return BatchRetention.KEEP;
        }
        rewriter.begin(batch, needsHorizon ? horizonMs : NO_HORIZON);
        cursor.restart();
        for (int index = 0; cursor.next(); index++) {
            if (survivors.get(index)) {
                rewriter.retain(cursor.record());
            }
        }
        rewriter.build();
        return BatchRetention.REWRITE;
    }

    private BatchRetention rewriteAll(BatchView batch) {
        rewriter.begin(batch, horizonMs);
        cursor.open(batch);
        while (cursor.next()) {
            rewriter.retain(cursor.record());
        }
        rewriter.build();
        return BatchRetention.REWRITE;
    }

    /** Returns whether tombstones or a marker may be removed. A batch stores its delete horizon as its base timestamp. */
    private boolean hasExpired(BatchView batch) {
        return batch.baseTimestamp() <= expiry.earliestNowMs() && batch.nextOffset() <= expiry.keptFrom();
    }

    private BatchRetention dropOrEmpty(BatchView batch) {
        if (!isLastOfProducer(batch) && batch.nextOffset() != end) {
            return BatchRetention.DROP;
        }
        if (batch.count() == 0) {
            return BatchRetention.KEEP;
        }
        rewriter.empty(batch);
        return BatchRetention.REWRITE;
    }

    private boolean isLastOfProducer(BatchView batch) {
        LastRecord last = batch.hasProducerId() ? producers.get(batch.producerId()) : null;
        if (last == null) {
            return false;
        }
        return last.lastDataOffset() >= 0
                ? batch.lastOffset() == last.lastDataOffset()
                : batch.isControl() && batch.producerEpoch() == last.epoch();
    }
}
