package io.splashdam.broker.backup.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What a broker knows of the cluster at its cut.
 *
 * @param version is higher for newer metadata
 * @param leaders a hash of all topic ids, leaders and leader epochs
 * @param brokers the ids of the brokers that are not fenced
 */
record ClusterView(long version, UUID leaders, Set<Integer> brokers) {
    /** Fails if a partition has no leader. */
    static ClusterView of(ClusterImage image) throws IOException {
        var leaders = new StringBuilder(image.clusterId());
        for (TopicImage topic : image.topics().stream()
                .sorted(Comparator.comparing(TopicImage::id))
                .toList()) {
            leaders.append(' ').append(topic.id());
            for (int number = 0; number < topic.partitions(); number++) {
                PartitionImage state = image.partition(topic, number);
                if (!state.isOnline()) {
                    throw new IOException(topic.name() + "-" + number + " has no leader");
                }
                leaders.append(' ').append(state.leader()).append(':').append(state.leaderEpoch());
            }
        }
        Membership members = image.membership();
        Set<Integer> brokers = members == null
                ? Set.of(image.nodeId())
                : members.brokers().values().stream()
                        .filter(each -> !each.isFenced())
                        .map(BrokerImage::id)
                        .collect(Collectors.toSet());
        return new ClusterView(
                image.featuresEpoch(), UUID.nameUUIDFromBytes(leaders.toString().getBytes(UTF_8)), brokers);
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(8 + 16 + 4 * brokers.size());
        out.putLong(version).putLong(leaders.getMostSignificantBits()).putLong(leaders.getLeastSignificantBits());
        brokers.forEach(out::putInt);
        return out.array();
    }

    static ClusterView decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        var view = new ClusterView(in.getLong(), new UUID(in.getLong(), in.getLong()), new HashSet<>());
        while (in.hasRemaining()) {
            view.brokers.add(in.getInt());
        }
        return view;
    }
}
