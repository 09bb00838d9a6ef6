package io.splashdam.server.api.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.log.EpochEnd;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.ReplicaLog;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.RequestedTopic;
import io.splashdam.server.wire.TaggedFields;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * OffsetForLeaderEpoch (key 23), versions 2 to 4: returns the end offset of a leader epoch (KIP-101, KIP-320).
 *
 * <p>Version 2 checks the client's current leader epoch. Version 3 adds the replica id. Version 4 is flexible. With the
 * tagged field {@link Peers#REPLICA_LOG_TAG}, which has the topic id, a replica in any role describes its log to a broker.
 *
 * <p>Requires DESCRIBE on each topic, or CLUSTER_ACTION.
 */
record OffsetForLeaderEpoch(PartitionLookup lookup) implements RequestHandler<OffsetForLeaderEpochRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            OffsetForLeaderEpochRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();

        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        Set<Partition> described = new HashSet<>();
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderTopicResult result = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            boolean isAllowed = permissions.allowsCluster(AclOperation.CLUSTER_ACTION)
                    || permissions.authorizeTopic(AclOperation.DESCRIBE, topic.topic());
            byte[] topicId = TaggedFields.find(topic, Peers.REPLICA_LOG_TAG).orElse(null);
            for (OffsetForLeaderPartition wanted : topic.partitions()) {
                if (!isAllowed) {
                    result.partitions()
                            .add(new EpochEndOffset()
                                    .setPartition(wanted.partition())
                                    .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
                } else if (topicId != null
                        && lookup.controlPlane() != null
                        && permissions.allowsCluster(AclOperation.CLUSTER_ACTION)) {
                    result.partitions().add(logOf(topic.topic(), topicId, wanted, described));
                } else {
                    result.partitions().add(endOf(topic.topic(), wanted));
                }
            }
            response.topics().add(result);
        }
        return Futures.completed(response);
    }

    /** The field is empty for a repeated partition, and if this broker has other metadata than the caller. */
    private EpochEndOffset logOf(
            String topic, byte[] topicId, OffsetForLeaderPartition wanted, Set<Partition> described) {
        Partition replica = lookup.replica(RequestedTopic.named(topic), wanted.partition());
        ReplicaLog log = replica != null
                        && described.add(replica)
                        && Arrays.equals(replica.topicId().toString().getBytes(UTF_8), topicId)
                ? replica.describeLog(wanted.currentLeaderEpoch())
                : null;
        EpochEndOffset response = new EpochEndOffset().setPartition(wanted.partition());
        TaggedFields.add(response, Peers.REPLICA_LOG_TAG, log == null ? new byte[0] : log.encode());
        return response;
    }

    private EpochEndOffset endOf(String topic, OffsetForLeaderPartition wanted) {
        EpochEndOffset response = new EpochEndOffset().setPartition(wanted.partition());
        Partition partition = lookup.partition(topic, wanted.partition());
        if (partition == null) {
            return response.setErrorCode(
                    lookup.errorOfMissing(topic, wanted.partition()).code());
        }
        ErrorCode error = partition.checkLeaderEpoch(wanted.currentLeaderEpoch());
        if (!error.isNone()) {
            return response.setErrorCode(error.code());
        }
        EpochEnd end = partition.endOffsetForEpoch(wanted.leaderEpoch());
        if (partition.isClosed()) {
            return response.setErrorCode(partition.errorWhenClosed().code());
        }
        return response.setLeaderEpoch(end.epoch()).setEndOffset(end.endOffset());
    }
}
