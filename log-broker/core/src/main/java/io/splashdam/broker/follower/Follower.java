package io.splashdam.broker.follower;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.follower.LeaderConnection.Diverged;
import io.splashdam.broker.follower.LeaderConnection.Fetched;
import io.splashdam.broker.follower.LeaderConnection.OutOfRange;
import io.splashdam.broker.follower.LeaderConnection.Position;
import io.splashdam.broker.follower.LeaderConnection.Records;
import io.splashdam.broker.follower.LeaderConnection.Refused;
import io.splashdam.broker.follower.LogAdjustment.Kind;
import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.log.EpochEnd;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.LogDeletions;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.replication.ReplicationThrottle;
import java.nio.ByteBuffer;

/** Decides what one replica fetches, and what it does with the leader's response. Guarded by its {@link ReplicaFetcher}. */
final class Follower {
    /** The time after a consumer's fetch during which it is expected to fetch again. */
    private static final long READER_TIMEOUT_MS = 30_000;

    private final Partition partition;
    private final long minFetchOffset;
    private final Backoff backoff = new Backoff();
    private final BatchView view = new BatchView();

    /** The copy of all records. */
    private final FullCopy fullCopy;

    /** The copy of the transactions that begin at or after {@link #transactionsFrom}. */
    private final FullCopy transactionsCopy = new FullCopy(false);

    private long transactionsFrom;
    private long leaderHighWatermark = Long.MAX_VALUE;
    private long readUntilMs = Long.MIN_VALUE;

    sealed interface Action {}

    /** Appends the batches, which may be none, and then takes over the leader's offsets. */
    record Append(Records records) implements Action {}

    record Adjust(LogAdjustment adjustment) implements Action {}

    record Retry(String reason) implements Action {}

    /** Looks for the next records in the segments that were set aside, because the leader cannot read them. */
    record UseAside() implements Action {}

    Follower(Partition partition, long minFetchOffset) {
        this.partition = partition;
        this.minFetchOffset = minFetchOffset;
        fullCopy = new FullCopy(minFetchOffset > 0);
    }

    Partition partition() {
        return partition;
    }

    Backoff backoff() {
        return backoff;
    }

    /** Returns whether this replica may only fetch what the throttle grants. */
    boolean isThrottled() {
        return partition.throttle() != null && !partition.isInSync() && partition.flushedEnd() < leaderHighWatermark;
    }

    /** Returns whether the position can stay as it is until the leader has news. */
    boolean isIdle() {
        return partition.isInSync() && partition.highWatermark() >= partition.flushedEnd();
    }

    /** Reports only flushed records, so that a committed record is durable on every in-sync replica. */
    Position position(int maxBytes, long nowMs) {
        long end = partition.flushedEnd();
        fullCopy.onRequest(isEmpty(), nowMs);
        boolean isNewCopy = partition.flushedStableEnd() == end || !transactionsCopy.isRunning(nowMs);
        transactionsFrom = isNewCopy ? end : transactionsFrom;
        transactionsCopy.onRequest(isNewCopy, nowMs);
        return new Position(
                partition.log().id(),
                partition.leaderEpoch(),
                Math.max(end, minFetchOffset),
                partition.log().epochs().at(end - 1),
                partition.startOffset(),
                maxBytes,
                hasReaders(nowMs) && partition.highWatermark() < end ? partition.highWatermark() : Long.MAX_VALUE);
    }

    /** A transaction can still be open although its records have been deleted. */
    private boolean isEmpty() {
        return partition.flushedEnd() == partition.startOffset()
                && partition.flushedStableEnd() == partition.flushedEnd();
    }

    /** Learning each high watermark at once can double the number of fetches, so it is only done for consumers. */
    private boolean hasReaders(long nowMs) {
        if (partition.pollReaders()) {
            readUntilMs = nowMs + READER_TIMEOUT_MS;
        }
        return nowMs < readUntilMs;
    }

    /** Notes that a request has failed. */
    void onUnanswered() {
        endCopies();
    }

    private void endCopies() {
        fullCopy.end();
        transactionsCopy.end();
    }

    Action decide(Fetched fetched, long nowMs) {
        // A leader that cannot read its log has noted the request all the same.
        if (!(fetched instanceof Records) && !fetched.equals(new Refused(ErrorCode.KAFKA_STORAGE_ERROR))) {
            endCopies();
        }
        return switch (fetched) {
            case Records records -> {
                count(records);
                Action action = checkGaps(onRecords(records, nowMs), records.deletions(), nowMs);
                if (partition.isInSync() && partition.flushedEnd() >= records.highWatermark()) {
                    fullCopy.end();
                }
                yield action;
            }
            case Diverged diverged -> onDiverged(diverged.end());
            case OutOfRange range -> onOutOfRange(range);
            case Refused refused -> onRefused(refused.error());
        };
    }

    private Action onRefused(ErrorCode error) {
        LogDamage damage = partition.log().damage();
        if (error != ErrorCode.KAFKA_STORAGE_ERROR || !damage.isIncomplete()) {
            return new Retry(error.name());
        }
        // With the records of an outdated log, the copy would only reach the same gap and start again.
        return damage.isOutdated()
                ? new Retry("the leader cannot read offset " + partition.flushedEnd() + ", and the *.aside files in "
                        + partition.log().directory() + " may contain deleted keys or aborted records; they are kept,"
                        + " see docs/operating/backup.md#repair")
                : new UseAside();
    }

    /**
     * Notes that batches are taken from the segments that were set aside. The leader may have removed their tombstones
     * and markers long ago.
     */
    void onSalvaged() {
        endCopies();
        partition.log().deletions().onCopy(0, false);
    }

    /**
     * Replaces an action that may pass over a tombstone or a marker for one of this replica's records
     * (docs/internals/design/damage.md).
     */
    private Action checkGaps(Action action, Deletions leaders, long nowMs) {
        long end = partition.flushedEnd();
        long gapsEnd = 0;
        if (action instanceof Append append && append.records().batches().hasRemaining()) {
            gapsEnd = endOfGaps(append.records().batches());
        } else if (action instanceof Adjust adjust && adjust.adjustment().kind() == Kind.SKIP) {
            gapsEnd = adjust.adjustment().offset();
        } else {
            return action;
        }
        LogDeletions own = partition.log().deletions();
        if (gapsEnd > 0 && leaders.expiredTo() > end) {
            boolean lacksNoTombstone = leaders.expiredTo() <= own.current().appliedTo();
            boolean lacksNoMarker =
                    transactionsCopy.isRunning(nowMs) && partition.flushedStableEnd() >= transactionsFrom;
            if (!fullCopy.isRunning(nowMs) && !(lacksNoTombstone && lacksNoMarker)) {
                return copyAgain(lacksNoTombstone);
            }
            own.expireTo(leaders.equals(Deletions.UNKNOWN) ? gapsEnd : leaders.expiredTo());
        }
        own.onCopy(leaders.appliedTo(), isEmpty());
        return action;
    }

    /** Only committed records are compacted, so a replica that counts as in sync has outdated metadata. */
    private Action copyAgain(boolean onlyOpenTransactions) {
        if (!partition.isInSync()) {
            if (onlyOpenTransactions && partition.flushedStableEnd() >= partition.startOffset()) {
                return adjust(Kind.REWIND, partition.flushedStableEnd(), 0);
            }
            // The replica stops fetching until its log has been set aside.
            partition.log().damage().reportOutdated(partition.startOffset());
        }
        return new Retry("the leader lacks records after offset " + partition.flushedEnd());
    }

    /** Returns the offset after the last batch in or before which records are missing, or 0 if none are. */
    private long endOfGaps(ByteBuffer batches) {
        long gapsEnd = 0;
        long nextOffset = partition.flushedEnd();
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            view.wrap(batches, at);
            gapsEnd = view.nextOffset() > nextOffset + view.count() ? view.nextOffset() : gapsEnd;
            nextOffset = view.nextOffset();
        }
        return gapsEnd;
    }

    private void count(Records fetched) {
        ReplicationThrottle throttle = partition.throttle();
        if (throttle != null) {
            throttle.record(fetched.batches().remaining(), !isThrottled());
        }
        leaderHighWatermark = fetched.highWatermark();
    }

    /**
     * Truncates to where the leader's epoch ends in either log. If this log does not have that epoch, the next fetch
     * compares an earlier one (KIP-101, KIP-279).
     */
    private Action onDiverged(EpochEnd leaders) {
        long offset = Math.min(
                leaders.endOffset(),
                partition.log().endOffsetForEpoch(leaders.epoch()).endOffset());
        return offset >= 0 && offset < partition.flushedEnd()
                ? adjust(Kind.TRUNCATE, offset, 0)
                : new Retry("the leader reports a divergence at offset " + leaders.endOffset() + " of epoch "
                        + leaders.epoch() + ", which this log does not have");
    }

    private Action onOutOfRange(OutOfRange leaders) {
        if (leaders.logEndOffset() < partition.flushedEnd()) {
            return adjust(Kind.TRUNCATE, leaders.logEndOffset(), 0);
        }
        return leaders.logStartOffset() > partition.flushedEnd()
                ? adjust(Kind.RESTART, leaders.logStartOffset(), 0)
                : new Retry(ErrorCode.OFFSET_OUT_OF_RANGE.name());
    }

    private Action onRecords(Records fetched, long nowMs) {
        if (hasUnconfirmedRecords(fetched.logStartOffset())) {
            return adjust(Kind.RESTART, fetched.logStartOffset(), 0);
        }
        ByteBuffer batches = fetched.batches();
        int validBytes = validBytes(batches);
        if (validBytes < 0) {
            return new Retry(
                    "the offsets after " + partition.flushedEnd() + " are not in ascending order on the leader");
        }
        if (validBytes > 0 || !view.wrap(batches, batches.position()).isComplete()) {
            return new Append(new Records(
                    batches.slice(batches.position(), validBytes),
                    fetched.highWatermark(),
                    fetched.logStartOffset(),
                    fetched.deletions()));
        }
        long end = partition.flushedEnd();
        boolean isEmpty = end == partition.startOffset();
        if (!isIntact()) {
            return new Retry(
                    "the batch at offset " + end + " is damaged, of a later leader epoch, or not in record format 2");
        }
        if (view.baseOffset() < end && isEmpty) {
            // The leader's log start offset is within this batch.
            return adjust(Kind.RESTART, view.baseOffset(), end);
        }
        if (view.lastOffset() - end > Integer.MAX_VALUE) {
            return adjust(
                    isEmpty ? Kind.RESTART : Kind.SKIP,
                    view.baseOffset(),
                    fullCopy.isRunning(nowMs) ? view.baseOffset() : 0);
        }
        return new Retry(
                "the batch at offset " + view.baseOffset() + " does not continue the log, which ends at " + end);
    }

    /**
     * Returns whether the log ends with records of an earlier leader that may be uncommitted, and that this leader cannot
     * compare because its log starts after them. A higher log start offset would not undo their open transactions.
     */
    private boolean hasUnconfirmedRecords(long leaderStart) {
        long end = partition.flushedEnd();
        return leaderStart >= end
                && partition.highWatermark() < end
                && partition.log().epochs().at(end - 1) < partition.leaderEpoch();
    }

    /**
     * Returns the size of the batches that can be appended. Their records are not checked: the leader has done so, and a
     * replica must equal its log in any case.
     *
     * <p>A base offset that is too high looks like a gap, and only the next batch reveals it. The last batch is therefore
     * left for the next fetch if it follows a gap, and the result is -1 if the first batch is revealed like this.
     */
    private int validBytes(ByteBuffer batches) {
        long end = partition.flushedEnd();
        long nextOffset = end;
        int at = batches.position();
        int afterGap = -1;
        while (view.wrap(batches, at).isComplete()
                && isIntact()
                && view.baseOffset() >= nextOffset
                && view.lastOffset() - end <= Integer.MAX_VALUE) {
            afterGap = view.baseOffset() > nextOffset ? at : -1;
            nextOffset = view.nextOffset();
            at += view.sizeBytes();
        }
        if (afterGap > batches.position()) {
            return afterGap - batches.position();
        }
        if (afterGap >= 0 && view.hasHeader() && view.baseOffset() < nextOffset) {
            return -1;
        }
        return at - batches.position();
    }

    /** A former leader may truncate and overwrite its file while the kernel is still sending it (KAFKA-18723). */
    private boolean isIntact() {
        return view.isValid() && view.leaderEpoch() <= partition.leaderEpoch();
    }

    private Action adjust(Kind kind, long offset, long fetchFrom) {
        return new Adjust(new LogAdjustment(partition, kind, offset, fetchFrom));
    }
}
