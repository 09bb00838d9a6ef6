package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.AppendOutcome;
import io.splashdam.broker.coordinator.CoordinatorBatches;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.LogReplay;
import io.splashdam.broker.coordinator.ShardLog;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.Ring;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The log of one shard of a coordinator in a cluster, for one leader epoch. Appends fail once that epoch has ended, even
 * if this broker is elected again. Called on the coordinator's thread.
 */
final class ReplicatedShardLog implements ShardLog {
    private final Partition partition;
    private final Ring ring;
    private final InstantSource clock;
    private final CoordinatorBatches encoder = new CoordinatorBatches();

    /**
     * The error of an append since the last load, or NONE. The batches behind a rejected one depend on it, so they must
     * be rejected too, even if there are enough in-sync replicas again.
     */
    private volatile ErrorCode failure = ErrorCode.NONE;

    ReplicatedShardLog(Partition partition, Ring ring, InstantSource clock) {
        this.partition = partition;
        this.ring = ring;
        this.clock = clock;
    }

    /** Records above the high watermark may have been acknowledged by the previous leader, so they must be loaded. */
    @Override
    public boolean isLoadable() {
        return !partition.isClosed() && partition.highWatermark() >= partition.endOffset();
    }

    @Override
    public void load(int number, LogReplay into) {
        failure = ErrorCode.NONE;
        InternalTopicLog.replay(partition, into);
    }

    @Override
    public void append(
            int number,
            List<CoordinatorRecord> records,
            @Nullable TransactionWrite transaction,
            Consumer<AppendOutcome> whenKnown) {
        if (transaction instanceof TransactionWrite.Atomic) {
            throw new IllegalArgumentException("Expected no atomic write in a cluster, but got one for " + partition);
        }
        ByteBuffer batch = encoder.encode(records, transaction, clock.millis());
        Reply reply = new Reply(records.isEmpty() ? Owner.NONE : records.get(0).owner(), whenKnown);
        ring.submit(() -> ring.tryAppend(partition, batch, InternalTopicLog.ruleOf(transaction), reply));
    }

    @Override
    public Runnable prepareDeletion(int number) {
        return InternalTopicLog.deletionOfCommitted(partition, ring);
    }

    private final class Reply implements AppendCallback {
        private final Owner owner;
        private final Consumer<AppendOutcome> whenKnown;

        Reply(Owner owner, Consumer<AppendOutcome> whenKnown) {
            this.owner = owner;
            this.whenKnown = whenKnown;
        }

        @Override
        public Owner owner() {
            return owner;
        }

        @Override
        public ErrorCode checkPrecondition() {
            return failure;
        }

        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            whenKnown.accept(AppendOutcome.COMMITTED);
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            failure = error;
            whenKnown.accept(new AppendOutcome.Failed(error));
        }
    }
}
