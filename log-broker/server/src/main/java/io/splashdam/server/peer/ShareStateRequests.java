package io.splashdam.server.peer;

import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.server.wire.ExhaustedField;
import io.splashdam.server.wire.TaggedFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Encodes the requests of the share state APIs for other brokers. Stateless. */
final class ShareStateRequests {
    private ShareStateRequests() {}

    /** Returns the highest version of the API of a request. */
    static short version(StateRequest request) {
        boolean hasVersion1 = request instanceof StateRequest.Write || request instanceof StateRequest.ReadSummary;
        return (short) (hasVersion1 ? 1 : 0);
    }

    /** Encodes requests of the same class and the same group as one message. */
    static ApiMessage encode(List<StateRequest> requests) {
        Map<Uuid, List<StateRequest>> byTopic = new LinkedHashMap<>();
        for (StateRequest each : requests) {
            UUID id = each.key().topicId();
            Uuid topicId = new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
            byTopic.computeIfAbsent(topicId, any -> new ArrayList<>()).add(each);
        }
        StateRequest first = requests.get(0);
        String groupId = first.key().groupId();
        return switch (first) {
            case StateRequest.Write _ -> writeState(groupId, byTopic);
            case StateRequest.Read _ -> readState(groupId, byTopic);
            case StateRequest.Initialize _ -> initializeState(groupId, byTopic);
            case StateRequest.Delete _ -> deleteState(groupId, byTopic);
            case StateRequest.ReadSummary _ -> readStateSummary(groupId, byTopic);
        };
    }

    private static ApiMessage writeState(String groupId, Map<Uuid, List<StateRequest>> byTopic) {
        var message = new WriteShareGroupStateRequestData().setGroupId(groupId);
        byTopic.forEach((id, requests) -> {
            var topic = new WriteShareGroupStateRequestData.WriteStateData().setTopicId(id);
            for (StateRequest each : requests) {
                topic.partitions().add(partitionOf((StateRequest.Write) each));
            }
            message.topics().add(topic);
        });
        return message;
    }

    private static WriteShareGroupStateRequestData.PartitionData partitionOf(StateRequest.Write write) {
        ShareState change = write.change();
        var partition = new WriteShareGroupStateRequestData.PartitionData()
                .setPartition(write.key().partition())
                .setStateEpoch(change.stateEpoch())
                .setLeaderEpoch(write.leaderEpoch())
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
        return ExhaustedField.add(partition, change.exhaustedCount());
    }

    private static ApiMessage readState(String groupId, Map<Uuid, List<StateRequest>> byTopic) {
        var message = new ReadShareGroupStateRequestData().setGroupId(groupId);
        byTopic.forEach((id, requests) -> {
            var topic = new ReadShareGroupStateRequestData.ReadStateData().setTopicId(id);
            for (StateRequest each : requests) {
                topic.partitions()
                        .add(new ReadShareGroupStateRequestData.PartitionData()
                                .setPartition(each.key().partition())
                                .setLeaderEpoch(((StateRequest.Read) each).leaderEpoch()));
            }
            message.topics().add(topic);
        });
        return message;
    }

    private static ApiMessage initializeState(String groupId, Map<Uuid, List<StateRequest>> byTopic) {
        var message = new InitializeShareGroupStateRequestData().setGroupId(groupId);
        byTopic.forEach((id, requests) -> {
            var topic = new InitializeShareGroupStateRequestData.InitializeStateData().setTopicId(id);
            for (StateRequest each : requests) {
                topic.partitions().add(partitionOf((StateRequest.Initialize) each));
            }
            message.topics().add(topic);
        });
        return message;
    }

    private static InitializeShareGroupStateRequestData.PartitionData partitionOf(StateRequest.Initialize request) {
        var partition = new InitializeShareGroupStateRequestData.PartitionData()
                .setPartition(request.key().partition())
                .setStateEpoch(request.stateEpoch())
                .setStartOffset(request.startOffset());
        byte[] ownerId =
                ByteBuffer.allocate(Long.BYTES).putLong(request.owner().id()).array();
        TaggedFields.add(partition, StateRequest.Initialize.OWNER_TAG, ownerId);
        return partition;
    }

    private static ApiMessage deleteState(String groupId, Map<Uuid, List<StateRequest>> byTopic) {
        var message = new DeleteShareGroupStateRequestData().setGroupId(groupId);
        byTopic.forEach((id, requests) -> {
            var topic = new DeleteShareGroupStateRequestData.DeleteStateData().setTopicId(id);
            for (StateRequest each : requests) {
                topic.partitions()
                        .add(new DeleteShareGroupStateRequestData.PartitionData()
                                .setPartition(each.key().partition()));
            }
            message.topics().add(topic);
        });
        return message;
    }

    private static ApiMessage readStateSummary(String groupId, Map<Uuid, List<StateRequest>> byTopic) {
        var message = new ReadShareGroupStateSummaryRequestData().setGroupId(groupId);
        byTopic.forEach((id, requests) -> {
            var topic = new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData().setTopicId(id);
            for (StateRequest each : requests) {
                topic.partitions()
                        .add(new ReadShareGroupStateSummaryRequestData.PartitionData()
                                .setPartition(each.key().partition()));
            }
            message.topics().add(topic);
        });
        return message;
    }
}
