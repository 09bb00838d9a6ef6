package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.KafkaTopics;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.ShareCoordinatorShard;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorMetrics;
import org.apache.kafka.timeline.SnapshotRegistry;

/** Runs Kafka's {@code ShareCoordinatorShard} behind our types, with a clock that stands still. */
final class KafkaShareShard {
    static final long WALL_MS = 1_700_000_000_000L;
    private static final ShareCoordinatorMetrics METRICS = new ShareCoordinatorMetrics(new Metrics());

    /** All records that the shard has written. */
    final List<CoordinatorRecord> log = new ArrayList<>();

    private final ShareCoordinatorRecordSerde serde = new ShareCoordinatorRecordSerde();
    private final ShareCoordinatorShard shard;

    KafkaShareShard(Map<String, String> settings, ClusterImage image) {
        var config = new AbstractConfig(ShareCoordinatorConfig.CONFIG_DEF, settings, false);
        shard = new ShareCoordinatorShard.Builder(new ShareCoordinatorConfig(config))
                .withSnapshotRegistry(new SnapshotRegistry(new LogContext()))
                .withCoordinatorMetrics(METRICS)
                .withTopicPartition(new TopicPartition(ClusterImage.SHARE_STATE_TOPIC, 0))
                .withTime(new StoppedTime())
                .build();
        shard.onLoaded(new KafkaTopics(image));
    }

    static Uuid uuid(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    Result handle(StateRequest request) {
        if (request instanceof StateRequest.Write write) {
            return write(write);
        }
        if (request instanceof StateRequest.Read read) {
            return read(read);
        }
        if (request instanceof StateRequest.Initialize initialize) {
            return initialize(initialize);
        }
        return request instanceof StateRequest.Delete ? delete(request.key()) : summary(request.key());
    }

    private Result initialize(StateRequest.Initialize request) {
        SharePartitionKey key = request.key();
        var partition = new InitializeShareGroupStateRequestData.PartitionData()
                .setPartition(key.partition())
                .setStateEpoch(request.stateEpoch())
                .setStartOffset(request.startOffset());
        var topic = new InitializeShareGroupStateRequestData.InitializeStateData()
                .setTopicId(uuid(key.topicId()))
                .setPartitions(List.of(partition));
        var response = apply(shard.initializeState(new InitializeShareGroupStateRequestData()
                .setGroupId(key.groupId())
                .setTopics(List.of(topic))));
        return error(response.results().get(0).partitions().get(0).errorCode());
    }

    private Result write(StateRequest.Write request) {
        SharePartitionKey key = request.key();
        ShareState change = request.change();
        var partition = new WriteShareGroupStateRequestData.PartitionData()
                .setPartition(key.partition())
                .setLeaderEpoch(request.leaderEpoch())
                .setStateEpoch(change.stateEpoch())
                .setStartOffset(change.startOffset())
                .setDeliveryCompleteCount(change.deliveryCompleteCount());
        for (StateBatch batch : change.batches()) {
            partition
                    .stateBatches()
                    .add(new WriteShareGroupStateRequestData.StateBatch()
                            .setFirstOffset(batch.firstOffset())
                            .setLastOffset(batch.lastOffset())
                            .setDeliveryState(batch.state().code())
                            .setDeliveryCount((short) batch.deliveryCount()));
        }
        var topic = new WriteShareGroupStateRequestData.WriteStateData()
                .setTopicId(uuid(key.topicId()))
                .setPartitions(List.of(partition));
        var response = apply(shard.writeState(
                new WriteShareGroupStateRequestData().setGroupId(key.groupId()).setTopics(List.of(topic))));
        return error(response.results().get(0).partitions().get(0).errorCode());
    }

    private Result read(StateRequest.Read request) {
        SharePartitionKey key = request.key();
        var partition = new ReadShareGroupStateRequestData.PartitionData()
                .setPartition(key.partition())
                .setLeaderEpoch(request.leaderEpoch());
        var topic = new ReadShareGroupStateRequestData.ReadStateData()
                .setTopicId(uuid(key.topicId()))
                .setPartitions(List.of(partition));
        var response = apply(shard.readStateAndMaybeUpdateLeaderEpoch(
                new ReadShareGroupStateRequestData().setGroupId(key.groupId()).setTopics(List.of(topic))));
        var result = response.results().get(0).partitions().get(0);
        if (result.errorCode() != 0) {
            return error(result.errorCode());
        }
        List<StateBatch> batches = result.stateBatches().stream()
                .map(batch -> new StateBatch(
                        batch.firstOffset(),
                        batch.lastOffset(),
                        DeliveryState.of(batch.deliveryState()),
                        batch.deliveryCount()))
                .toList();
        return new Result(
                ErrorCode.NONE,
                new ShareState(result.stateEpoch(), result.startOffset(), ShareState.UNKNOWN, 0, batches));
    }

    private Result summary(SharePartitionKey key) {
        var partition = new ReadShareGroupStateSummaryRequestData.PartitionData().setPartition(key.partition());
        var topic = new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
                .setTopicId(uuid(key.topicId()))
                .setPartitions(List.of(partition));
        var response = apply(shard.readStateSummary(new ReadShareGroupStateSummaryRequestData()
                .setGroupId(key.groupId())
                .setTopics(List.of(topic))));
        var result = response.results().get(0).partitions().get(0);
        if (result.errorCode() != 0) {
            return error(result.errorCode());
        }
        ShareState state =
                new ShareState(result.stateEpoch(), result.startOffset(), result.deliveryCompleteCount(), 0, List.of());
        return new Result(ErrorCode.NONE, state, result.leaderEpoch());
    }

    private Result delete(SharePartitionKey key) {
        var partition = new DeleteShareGroupStateRequestData.PartitionData().setPartition(key.partition());
        var topic = new DeleteShareGroupStateRequestData.DeleteStateData()
                .setTopicId(uuid(key.topicId()))
                .setPartitions(List.of(partition));
        var response = apply(shard.deleteState(
                new DeleteShareGroupStateRequestData().setGroupId(key.groupId()).setTopics(List.of(topic))));
        return error(response.results().get(0).partitions().get(0).errorCode());
    }

    private static Result error(short code) {
        return Result.of(ErrorCode.of(code));
    }

    private <R> R apply(CoordinatorResult<R, org.apache.kafka.coordinator.common.runtime.CoordinatorRecord> result) {
        result.records()
                .forEach(record ->
                        replay(new CoordinatorRecord(serde.serializeKey(record), serde.serializeValue(record))));
        return result.response();
    }

    void replay(CoordinatorRecord record) {
        ByteBuffer value = record.isTombstone() ? null : ByteBuffer.wrap(record.value());
        shard.replay(log.size(), -1, (short) -1, serde.deserialize(ByteBuffer.wrap(record.key()), value));
        log.add(record);
    }

    private static final class StoppedTime implements Time {
        @Override
        public long milliseconds() {
            return WALL_MS;
        }

        @Override
        public long nanoseconds() {
            return 0;
        }

        @Override
        public void sleep(long ms) {
            throw new AssertionError("Expected no wait");
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            throw new AssertionError("Expected no wait");
        }
    }
}
