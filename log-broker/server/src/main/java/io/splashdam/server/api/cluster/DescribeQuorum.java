package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.controller.Controller;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ListenerCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeQuorum (key 55), versions 0 to 2: describes the quorum of the cluster's metadata (KIP-595).
 *
 * <p>Version 1 adds the times of the last fetches (KIP-836). Version 2 adds directory ids, addresses and error messages
 * (KIP-853).
 *
 * <p>With one node, this node is the leader, the only voter, and never behind. The leader epoch is the number of times
 * that the node was started. The offsets are the number of committed changes of the metadata. Log directories have no
 * ids.
 *
 * <p>This class serves a single node. In a cluster, the controller responds ({@link ForwardedApi}).
 *
 * <p>Requires DESCRIBE on the cluster.
 */
record DescribeQuorum(
        AdvertisedListener listener, Supplier<ClusterImage> images, Controller controller, InstantSource clock)
        implements RequestHandler<DescribeQuorumRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeQuorumRequestData request, RequestContext requestContext) {
        ApiMessage unauthorized = ForwardedApi.authorize(request, requestContext);
        if (unauthorized != null) {
            return Futures.completed(unauthorized);
        }
        DescribeQuorumResponseData response = new DescribeQuorumResponseData();
        boolean isKnown = namesOnlyMetadata(request);
        for (DescribeQuorumRequestData.TopicData topic : request.topics()) {
            TopicData described = new TopicData().setTopicName(topic.topicName());
            for (DescribeQuorumRequestData.PartitionData partition : topic.partitions()) {
                described.partitions().add(isKnown ? quorum() : unknown(topic.topicName(), partition.partitionIndex()));
            }
            response.topics().add(described);
        }
        if (isKnown && requestContext.version() >= 2) {
            response.nodes().add(node());
        }
        return Futures.completed(response);
    }

    /**
     * Returns whether the request names exactly the metadata partition. As in Kafka, requests that also name other
     * partitions are rejected.
     */
    private static boolean namesOnlyMetadata(DescribeQuorumRequestData request) {
        return request.topics().size() == 1
                && request.topics().get(0).topicName().equals(ClusterImage.METADATA_TOPIC)
                && request.topics().get(0).partitions().size() == 1
                && request.topics().get(0).partitions().get(0).partitionIndex() == 0;
    }

    private PartitionData quorum() {
        ClusterImage image = images.get();
        long committed = controller.committedChanges();
        long nowMs = clock.millis();
        ReplicaState voter = new ReplicaState()
                .setReplicaId(image.nodeId())
                .setLogEndOffset(committed)
                .setLastFetchTimestamp(nowMs)
                .setLastCaughtUpTimestamp(nowMs);
        return new PartitionData()
                .setPartitionIndex(0)
                .setLeaderId(image.nodeId())
                .setLeaderEpoch(image.startCount())
                .setHighWatermark(committed)
                .setCurrentVoters(List.of(voter))
                .setObservers(List.of());
    }

    private static PartitionData unknown(String topic, int partition) {
        return new PartitionData()
                .setPartitionIndex(partition)
                .setErrorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                .setErrorMessage("Only " + ClusterImage.METADATA_TOPIC + "-0 has a quorum, but not " + topic + "-"
                        + partition + ".");
    }

    private DescribeQuorumResponseData.Node node() {
        Node node = listener.node();
        ListenerCollection listeners = new ListenerCollection();
        listeners.add(
                new Listener().setName(listener.name()).setHost(node.host()).setPort(node.port()));
        return new DescribeQuorumResponseData.Node().setNodeId(node.id()).setListeners(listeners);
    }
}
