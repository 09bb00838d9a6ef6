package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.AppendOutcome;
import io.splashdam.broker.coordinator.AtomicWrite;
import io.splashdam.broker.coordinator.CoordinatorBatches;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.LogReplay;
import io.splashdam.broker.coordinator.ShardLog;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.AtomicGroupCallback;
import io.splashdam.broker.ring.Ring;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The log of a coordinator's internal topic on a single node. Appends the coordinator's records through the ring, like
 * all other records. Creates the topic when the first record is written.
 *
 * <p>{@link #append} and {@link #load} are called on the coordinator's thread. Appends wait here in order until the
 * topic exists, and then in the ring until there is space. The coordinator's limit on pending bytes also limits them.
 */
final class InternalTopicLog implements ShardLog {
    private static final int LOAD_BYTES = 1 << 20;
    private static final String NO_TOPIC = "The coordinator's topic could not be created.";

    private final Location location;
    private final Ring ring;
    private final InstantSource clock;
    private final Supplier<CompletionStage<ErrorCode>> createTopic;
    private final CoordinatorBatches encoder = new CoordinatorBatches();
    private final Queue<PendingAppend> pendingAppends = new ArrayDeque<>();
    private boolean isCreatingTopic;

    /** Finds a partition of the internal topic. Returns null while the topic does not exist. */
    interface Location {
        @Nullable
        Partition of(int partition);
    }

    /**
     * An append of the coordinator. If {@code whole} is set, the batch is a part of that atomic write.
     */
    private record PendingAppend(
            int partition,
            ByteBuffer batch,
            AppendRule rule,
            @Nullable AtomicWrite atomicWrite,
            Consumer<AppendOutcome> callback)
            implements AppendCallback, AtomicGroupCallback {
        boolean offer(Ring ring, Partition to) {
            return atomicWrite == null
                    ? ring.tryAppend(to, batch, rule, this)
                    : atomicWrite.tryPublish(to, batch, this);
        }

        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            callback.accept(AppendOutcome.COMMITTED);
        }

        @Override
        public void onAppended(long[] baseOffsets) {
            callback.accept(AppendOutcome.COMMITTED);
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            boolean isKnown = atomicWrite != null && error != ErrorCode.KAFKA_STORAGE_ERROR;
            callback.accept(isKnown ? new AppendOutcome.Rejected(error) : new AppendOutcome.Failed(error));
        }
    }

    InternalTopicLog(
            Location location, Ring ring, InstantSource clock, Supplier<CompletionStage<ErrorCode>> createTopic) {
        this.location = location;
        this.ring = ring;
        this.clock = clock;
        this.createTopic = createTopic;
    }

    @Override
    public void append(
            int partition,
            List<CoordinatorRecord> records,
            @Nullable TransactionWrite transaction,
            Consumer<AppendOutcome> whenKnown) {
        ByteBuffer batch = encoder.encode(records, transaction, clock.millis());
        AtomicWrite whole = transaction instanceof TransactionWrite.Atomic part ? part.write() : null;
        offer(new PendingAppend(partition, batch, ruleOf(transaction), whole, whenKnown));
    }

    /** Coordinators verify transactions before they append, so the partition does not have to. */
    static AppendRule ruleOf(@Nullable TransactionWrite transaction) {
        if (transaction instanceof TransactionWrite.EndMarker endMarker) {
            return endMarker.isVersion2() ? AppendRule.MARKER_V2 : AppendRule.MARKER;
        }
        return transaction == null ? AppendRule.ACKS_ALL : AppendRule.VERIFIED;
    }

    /**
     * Adds an append, and sends all appends unless the topic is being created. This method and those below are
     * synchronized, because the callback of the topic's creation arrives on another thread.
     */
    private synchronized void offer(PendingAppend append) {
        pendingAppends.add(append);
        if (!isCreatingTopic) {
            drain();
        }
    }

    private synchronized void drain() {
        isCreatingTopic = false;
        while (!isCreatingTopic && !pendingAppends.isEmpty()) {
            offerFirst(pendingAppends.element());
        }
    }

    /**
     * Sends the first append, or creates the topic. The callback may run within this call, so {@link #isCreatingTopic}
     * is set before it.
     */
    private void offerFirst(PendingAppend first) {
        Partition partition = location.of(first.partition());
        if (partition == null) {
            isCreatingTopic = true;
            createTopic.get().whenComplete((error, failure) -> onTopicCreated(error));
        } else {
            pendingAppends.remove();
            ring.submit(() -> first.offer(ring, partition));
        }
    }

    private synchronized void onTopicCreated(@Nullable ErrorCode error) {
        if (error == ErrorCode.NONE) {
            drain();
            return;
        }
        isCreatingTopic = false;
        PendingAppend next = pendingAppends.poll();
        while (next != null) {
            next.onRejected(ErrorCode.COORDINATOR_NOT_AVAILABLE, NO_TOPIC);
            if (next.atomicWrite() != null) {
                next.atomicWrite().onRejected(ErrorCode.COORDINATOR_NOT_AVAILABLE, NO_TOPIC);
            }
            next = pendingAppends.poll();
        }
    }

    @Override
    public void load(int partition, LogReplay into) throws IOException {
        Partition from = location.of(partition);
        if (from != null) {
            replay(from, into);
        }
    }

    @Override
    public Runnable prepareDeletion(int partition) {
        Partition from = location.of(partition);
        return from == null ? () -> {} : deletionOfCommitted(from, ring);
    }

    /** Returns an action that advances the log start offset to the current high watermark. Followers copy that offset. */
    static Runnable deletionOfCommitted(Partition from, Ring ring) {
        long highWatermark = from.highWatermark();
        return () -> ring.run(nowMs -> {
            if (!from.isClosed()) {
                from.advanceStartOffset(highWatermark);
            }
        });
    }

    /** Passes all records below the high watermark to {@code into}. */
    static void replay(Partition from, LogReplay into) {
        try (LocalReader reader = new LocalReader(from, from.startOffset(), IsolationLevel.READ_UNCOMMITTED)) {
            CoordinatorBatches decoder = new CoordinatorBatches();
            while (!reader.isAtEnd()) {
                ByteBuffer batches = reader.poll(LOAD_BYTES, 0);
                if (!batches.hasRemaining()) {
                    // Compaction removed all records up to the end of the log.
                    return;
                }
                decoder.decode(batches, into);
            }
        }
    }
}
