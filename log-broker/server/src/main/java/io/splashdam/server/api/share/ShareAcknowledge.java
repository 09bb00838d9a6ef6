package io.splashdam.server.api.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.share.SharePartitions;
import io.splashdam.broker.share.ShareResponse;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import io.splashdam.server.wire.NodeEndpoint;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;

/**
 * ShareAcknowledge (key 79), versions 1 and 2: acknowledges records of a share group, and may close the session
 * (KIP-932). It is answered when the acknowledgements are durable.
 *
 * <ul>
 * <li>2: the renewal of locks (KIP-1222)
 * </ul>
 *
 * <p>Requires READ on the group, and on each topic.
 */
final class ShareAcknowledge implements RequestHandler<ShareAcknowledgeRequestData> {
    private final SharePartitions shares;
    private final PartitionLookup lookup;
    private final AdvertisedListener listener;

    ShareAcknowledge(SharePartitions shares, PartitionLookup lookup, AdvertisedListener listener) {
        this.shares = shares;
        this.lookup = lookup;
        this.listener = listener;
    }

    @Override
    public CompletionStage<ShareAcknowledgeResponseData> handle(
            ShareAcknowledgeRequestData request, RequestContext context) {
        var call = new ShareCall(lookup, context, request.groupId(), request.memberId(), request.isRenewAck());
        ErrorCode refusal = call.check();
        if (!refusal.isNone()) {
            return Futures.completed(failed(refusal));
        }
        for (ShareAcknowledgeRequestData.AcknowledgeTopic topic : request.topics()) {
            for (ShareAcknowledgeRequestData.AcknowledgePartition partition : topic.partitions()) {
                call.acknowledge(call.keyOf(topic.topicId(), partition.partitionIndex()), batchesOf(partition));
            }
        }
        return shares.submit(call.toRequest(request.shareSessionEpoch(), null))
                .thenApply(response -> toWire(call, request.groupId(), response));
    }

    private static List<ShareCall.Batch> batchesOf(ShareAcknowledgeRequestData.AcknowledgePartition partition) {
        return partition.acknowledgementBatches().stream()
                .map(batch -> new ShareCall.Batch(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                .toList();
    }

    private static ShareAcknowledgeResponseData failed(ErrorCode error) {
        return new ShareAcknowledgeResponseData().setErrorCode(error.code());
    }

    private ShareAcknowledgeResponseData toWire(ShareCall call, String groupId, ShareResponse response) {
        if (!response.error().isNone()) {
            return failed(response.error());
        }
        var wire = new ShareAcknowledgeResponseData().setAcquisitionLockTimeoutMs(shares.lockDurationMs(groupId));
        call.results(response).forEach((key, error) -> {
            PartitionData partition = new PartitionData()
                    .setPartitionIndex(key.partition())
                    .setErrorCode(error.code())
                    .setErrorMessage(ShareCall.messageOf(error));
            if (error == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
                nameLeader(key, partition, wire);
            }
            topicOf(wire, key).partitions().add(partition);
        });
        return wire;
    }

    private void nameLeader(SharePartitionKey key, PartitionData partition, ShareAcknowledgeResponseData wire) {
        CurrentLeader leader = CurrentLeader.of(key, listener);
        partition.currentLeader().setLeaderId(leader.id()).setLeaderEpoch(leader.epoch());
        NodeEndpoint endpoint = leader.endpoint();
        if (endpoint != null && wire.nodeEndpoints().find(endpoint.nodeId()) == null) {
            wire.nodeEndpoints()
                    .add(new ShareAcknowledgeResponseData.NodeEndpoint()
                            .setNodeId(endpoint.nodeId())
                            .setHost(endpoint.host())
                            .setPort(endpoint.port())
                            .setRack(endpoint.rack()));
        }
    }

    private static ShareAcknowledgeTopicResponse topicOf(ShareAcknowledgeResponseData wire, SharePartitionKey key) {
        Uuid topicId = TopicIds.toWire(key.topicId());
        ShareAcknowledgeTopicResponse topic = wire.responses().find(topicId);
        if (topic == null) {
            topic = new ShareAcknowledgeTopicResponse().setTopicId(topicId);
            wire.responses().add(topic);
        }
        return topic;
    }
}
