package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.server.api.request.ListenerView;
import io.splashdam.server.api.request.TopicIds;
import java.util.List;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/** Describes an existing topic and its partitions in a response to {@link Metadata}. */
final class TopicMetadata {
    /** Clients of version 0 fail if a replica is not among the brokers of the response. */
    private static final int FIRST_WITH_OFFLINE_BROKERS = 1;

    private static final int FIRST_WITH_LISTENER_NOT_FOUND = 6;

    private TopicMetadata() {}

    static MetadataResponseTopic of(ListenerView view, TopicImage topic, short version) {
        MetadataResponseTopic described = new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(TopicIds.toWire(topic.id()))
                .setIsInternal(topic.isInternal());
        for (int number = 0; number < topic.partitions(); number++) {
            PartitionImage partition = view.image().partition(topic, number);
            described.partitions().add(describe(view, partition, version).setPartitionIndex(number));
        }
        return described;
    }

    private static MetadataResponsePartition describe(ListenerView view, PartitionImage partition, short version) {
        List<Integer> offline = view.offline(partition);
        MetadataResponsePartition described = new MetadataResponsePartition()
                .setLeaderId(view.leaderOf(partition))
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(partition.replicas())
                .setIsrNodes(partition.isr())
                .setOfflineReplicas(offline);
        if (version < FIRST_WITH_OFFLINE_BROKERS && !offline.isEmpty()) {
            described
                    .setErrorCode(ErrorCode.REPLICA_NOT_AVAILABLE.code())
                    .setReplicaNodes(view.online(partition.replicas()))
                    .setIsrNodes(view.online(partition.isr()));
        }
        if (described.leaderId() == PartitionImage.NO_LEADER) {
            boolean lacksListener = view.image().broker(partition.leader()) != null;
            ErrorCode error = lacksListener && version >= FIRST_WITH_LISTENER_NOT_FOUND
                    ? ErrorCode.LISTENER_NOT_FOUND
                    : ErrorCode.LEADER_NOT_AVAILABLE;
            described.setErrorCode(error.code());
        }
        return described;
    }
}
