package io.splashdam.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.ReplicaLog;
import io.splashdam.server.wire.TaggedFields;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;

/**
 * Converts the question for the logs of another broker to and from OffsetForLeaderEpoch
 * (docs/internals/design/damage.md). Pure.
 */
final class ReplicaLogMessages {
    /** The first version with tagged fields. */
    static final short VERSION = 4;

    private ReplicaLogMessages() {}

    static OffsetForLeaderEpochRequestData request(int nodeId, Map<TopicIdPartition, Integer> leaderEpochs) {
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(nodeId);
        leaderEpochs.forEach((id, epoch) -> {
            OffsetForLeaderTopic topic = request.topics().find(id.topic());
            if (topic == null) {
                topic = new OffsetForLeaderTopic().setTopic(id.topic());
                TaggedFields.add(
                        topic, Peers.REPLICA_LOG_TAG, id.topicId().toString().getBytes(UTF_8));
                request.topics().add(topic);
            }
            topic.partitions()
                    .add(new OffsetForLeaderPartition()
                            .setPartition(id.partition())
                            .setCurrentLeaderEpoch(epoch));
        });
        return request;
    }

    /** Apache Kafka omits the field. An empty one means that the broker has other metadata. */
    static Map<TopicIdPartition, ReplicaLog> logs(
            Set<TopicIdPartition> asked, OffsetForLeaderEpochResponseData response) {
        Map<String, UUID> topicIds = new HashMap<>();
        asked.forEach(id -> topicIds.put(id.topic(), id.topicId()));
        Map<TopicIdPartition, ReplicaLog> logs = new HashMap<>();
        topicIds.forEach((topic, topicId) -> {
            for (var each : response.topics().find(topic).partitions()) {
                byte[] field = TaggedFields.find(each, Peers.REPLICA_LOG_TAG).orElseGet(ReplicaLog.UNKNOWN::encode);
                if (field.length > 0) {
                    logs.put(new TopicIdPartition(topicId, topic, each.partition()), ReplicaLog.decode(field));
                }
            }
        });
        return logs;
    }
}
