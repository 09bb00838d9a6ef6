package kafka.server.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.share.delivery.Acknowledgement;
import io.splashdam.broker.share.delivery.DeliveryRules;
import io.splashdam.broker.share.delivery.Demand;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfigProvider;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.fetch.RecordState;
import org.apache.kafka.server.share.persister.NoOpStatePersister;
import org.apache.kafka.server.share.persister.ReadShareGroupStateParameters;
import org.apache.kafka.server.share.persister.ReadShareGroupStateResult;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.apache.kafka.server.util.timer.TimerTaskEntry;

/**
 * Runs Kafka's {@link SharePartition} without a broker, as the reference for ours. It lies in Kafka's package, because
 * the constructor is not public.
 */
public final class KafkaSharePartition {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 1), 0, "jobs");

    private final ManualTimer timer = new ManualTimer();
    private final SharePartition partition;

    /** Loads a partition from a stored state. */
    public KafkaSharePartition(long startOffset, List<StateBatch> stored, DeliveryRules rules, long nowMs) {
        timer.nowMs = nowMs;
        partition = new SharePartition(
                "workers",
                PARTITION,
                0,
                rules.maxRecordLocks(),
                rules.deliveryCountLimit(),
                rules.lockDurationMs(),
                timer,
                timer,
                new StoredState(startOffset, stored),
                null,
                key -> {},
                new Settings(rules),
                null,
                () -> false,
                null);
        partition.maybeInitialize().join();
    }

    /** Returns where Kafka would read the log, or {@link Long#MAX_VALUE} if all locks are in use. */
    public long nextOffset() {
        return partition.canAcquireRecords() ? partition.nextFetchOffset() : Long.MAX_VALUE;
    }

    /** Acquires records, and returns the delivery count for each offset. */
    public SortedMap<Long, Integer> acquire(
            String memberId, Demand demand, MemoryRecords records, List<AbortedTransaction> aborted) {
        var data = new FetchPartitionData(
                Errors.NONE,
                0,
                0,
                records,
                Optional.empty(),
                OptionalLong.empty(),
                Optional.of(aborted),
                OptionalInt.empty(),
                false);
        ShareAcquireMode mode =
                demand.isRecordLimit() ? ShareAcquireMode.RECORD_LIMIT : ShareAcquireMode.BATCH_OPTIMIZED;
        var acquired = partition.acquire(
                memberId,
                mode,
                demand.batchSize(),
                demand.maxRecords(),
                partition.nextFetchOffset(),
                data,
                FetchIsolation.TXN_COMMITTED);
        SortedMap<Long, Integer> counts = new TreeMap<>();
        for (var range : acquired.acquiredRecords()) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                counts.put(offset, (int) range.deliveryCount());
            }
        }
        return counts;
    }

    /** Applies the acknowledgements of one request. */
    public ErrorCode acknowledge(String memberId, List<Acknowledgement> acknowledgements) {
        List<ShareAcknowledgementBatch> batches = new ArrayList<>();
        for (Acknowledgement each : acknowledgements) {
            List<Byte> types =
                    each.types().stream().map(type -> (byte) type.ordinal()).toList();
            batches.add(new ShareAcknowledgementBatch(
                    each.offsets().first(), each.offsets().last(), types));
        }
        try {
            return partition
                    .acknowledge(memberId, batches)
                    .handle((done, failure) -> failure == null
                            ? ErrorCode.NONE
                            : ErrorCode.of(Errors.forException(failure).code()))
                    .join();
        } catch (NullPointerException e) {
            // Kafka fails for a range that contains the start offset, if that offset is not in flight.
            return ErrorCode.UNKNOWN_SERVER_ERROR;
        }
    }

    /** Releases the records of a member whose session has ended. */
    public void releaseAll(String memberId) {
        partition.releaseAcquiredRecords(memberId).join();
    }

    /** Moves the clock, which expires locks. */
    public void setTime(long nowMs) {
        timer.advanceTo(nowMs);
    }

    /** Returns the start offset, after it has passed the complete records. Kafka only moves it after its next write. */
    public long startOffset() {
        try {
            Method update = SharePartition.class.getDeclaredMethod("maybeUpdateCachedStateAndOffsets");
            update.setAccessible(true);
            update.invoke(partition);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return partition.startOffset();
    }

    /**
     * Returns the first offset that is not complete. After a load with gaps between the stored batches, Kafka's start
     * offset stays behind it until further records are acquired.
     */
    public long firstIncompleteOffset() {
        long offset = startOffset();
        if (partition.persisterReadResultGapWindow() != null) {
            while (isComplete(offset)) {
                offset++;
            }
        }
        return offset;
    }

    private boolean isComplete(long offset) {
        var entry = partition.cachedState().floorEntry(offset);
        if (entry == null || entry.getValue().lastOffset() < offset) {
            return false;
        }
        var byOffset = entry.getValue().offsetState();
        RecordState state = byOffset == null
                ? entry.getValue().batchState()
                : byOffset.get(offset).state();
        return state == RecordState.ACKNOWLEDGED || state == RecordState.ARCHIVED;
    }

    private static final class Settings extends ShareGroupConfigProvider {
        private final DeliveryRules rules;

        Settings(DeliveryRules rules) {
            super(null);
            this.rules = rules;
        }

        @Override
        public int recordLockDurationMsOrDefault(String group, int defaultValue) {
            return defaultValue;
        }

        @Override
        public int deliveryCountLimitOrDefault(String group, int defaultValue) {
            return defaultValue;
        }

        @Override
        public int partitionMaxRecordLocksOrDefault(String group, int defaultValue) {
            return defaultValue;
        }

        @Override
        public boolean isRenewAcknowledgeEnabled(String group) {
            return rules.isRenewalEnabled();
        }
    }

    private static final class StoredState extends NoOpStatePersister {
        private final ReadShareGroupStateResponseData.PartitionResult state =
                new ReadShareGroupStateResponseData.PartitionResult();

        StoredState(long startOffset, List<StateBatch> batches) {
            state.setStartOffset(startOffset);
            for (StateBatch batch : batches) {
                state.stateBatches()
                        .add(new ReadShareGroupStateResponseData.StateBatch()
                                .setFirstOffset(batch.firstOffset())
                                .setLastOffset(batch.lastOffset())
                                .setDeliveryState(batch.state().code())
                                .setDeliveryCount((short) batch.deliveryCount()));
            }
        }

        @Override
        public CompletableFuture<ReadShareGroupStateResult> readState(ReadShareGroupStateParameters request) {
            var topic = new ReadShareGroupStateResponseData.ReadStateResult()
                    .setTopicId(PARTITION.topicId())
                    .setPartitions(List.of(state));
            return CompletableFuture.completedFuture(
                    ReadShareGroupStateResult.from(new ReadShareGroupStateResponseData().setResults(List.of(topic))));
        }
    }

    private static final class ManualTimer implements Timer, Time {
        private final TreeMap<Long, List<TimerTask>> tasks = new TreeMap<>();
        private long nowMs;

        void advanceTo(long newMs) {
            nowMs = newMs;
            while (!tasks.isEmpty() && tasks.firstKey() <= nowMs) {
                for (TimerTask task : tasks.pollFirstEntry().getValue()) {
                    if (!task.isCancelled()) {
                        task.run();
                    }
                }
            }
        }

        @Override
        public void add(TimerTask task) {
            // A task without an entry counts as cancelled.
            var _ = new TimerTaskEntry(task, nowMs + task.delayMs);
            tasks.computeIfAbsent(nowMs + task.delayMs, dueMs -> new ArrayList<>())
                    .add(task);
        }

        @Override
        public boolean advanceClock(long timeoutMs) {
            return false;
        }

        @Override
        public int size() {
            return tasks.size();
        }

        @Override
        public void close() {}

        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }

        @Override
        public void sleep(long ms) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException();
        }
    }
}
