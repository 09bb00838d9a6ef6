package io.splashdam.server.api.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.wire.NodeEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * Names the broker to which a member should turn (KIP-951).
 *
 * @param endpoint null if the leader or its address is not known. The id and the epoch are -1 then
 */
record CurrentLeader(int id, int epoch, @Nullable NodeEndpoint endpoint) {
    private static final CurrentLeader UNKNOWN = new CurrentLeader(-1, -1, null);

    static CurrentLeader of(SharePartitionKey key, AdvertisedListener listener) {
        ClusterImage image = listener.images().get();
        TopicImage topic = image.topic(key.topicId());
        if (topic == null || key.partition() < 0 || key.partition() >= topic.partitions()) {
            return UNKNOWN;
        }
        PartitionImage state = image.partition(topic, key.partition());
        NodeEndpoint endpoint = listener.endpointOf(state.leader());
        return endpoint == null ? UNKNOWN : new CurrentLeader(state.leader(), state.leaderEpoch(), endpoint);
    }
}
