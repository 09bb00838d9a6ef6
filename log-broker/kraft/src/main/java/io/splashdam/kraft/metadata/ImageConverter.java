package io.splashdam.kraft.metadata;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Features;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.BrokerConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.FeaturesImage;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.KRaftVersion;

/** Converts Kafka's images of the metadata to Splashdam's. Only the topics that have changed are converted. Not thread-safe. */
// Kafka's images share their unchanged parts, so references are compared.
@SuppressWarnings("ReferenceEquality")
public final class ImageConverter {
    private final String clusterId;
    private final int nodeId;
    private final UsableSettings settings;
    private final SecurityConverter securityConverter = new SecurityConverter();
    private MetadataImage source = MetadataImage.EMPTY;
    private ClusterImage result;

    /**
     * Creates a converter for one broker.
     *
     * @param onIgnored is called once with the name of each setting that this broker cannot apply
     */
    public ImageConverter(String clusterId, BrokerConfig config, BiConsumer<ConfigResource, String> onIgnored) {
        this.clusterId = clusterId;
        nodeId = config.nodeId();
        settings = new UsableSettings(config, onIgnored);
        result = ClusterImage.empty(clusterId, nodeId);
    }

    /** Returns the converted image. It is the previous object if nothing has changed that a broker uses. */
    public ClusterImage convert(MetadataImage image, int voterCount, KRaftVersion kraftVersion) {
        Membership before = result.membership();
        Features features = features(image.features(), kraftVersion);
        SecurityImage security = securityConverter.convert(image);
        if (image.configs() != source.configs()) {
            settings.update(image.configs());
        } else if (image.topics() == source.topics()
                && image.cluster() == source.cluster()
                && features.equals(result.features())
                && security == result.security()
                && before != null
                && before.voterCount() == voterCount) {
            return result;
        }
        List<TopicImage> topics = new ArrayList<>();
        for (var topic : image.topics().topicsById().values()) {
            if (!topic.partitions().isEmpty()) {
                topics.add(topic(topic));
            }
        }
        Map<Integer, BrokerImage> brokers = new TreeMap<>();
        image.cluster().brokers().forEach((id, broker) -> brokers.put(id, broker(broker)));
        result = ClusterImage.ofCluster(
                        clusterId,
                        nodeId,
                        new Membership(image.offset(), Collections.unmodifiableMap(brokers), voterCount),
                        topics,
                        settings.ofType(ConfigResource.Type.BROKER),
                        settings.ofType(ConfigResource.Type.GROUP),
                        features)
                .withSecurity(security);
        source = image;
        return result;
    }

    private TopicImage topic(org.apache.kafka.image.TopicImage topic) {
        UUID id = new UUID(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits());
        TopicImage before = result.topic(id);
        var old = source.topics().getTopic(topic.id());
        Map<String, String> configs = settings.ofTopic(topic.name());
        if (before != null && topic.equals(old) && configs.equals(before.configs())) {
            return before;
        }
        List<PartitionImage> partitions = new ArrayList<>(topic.partitions().size());
        for (int number = 0; number < topic.partitions().size(); number++) {
            PartitionRegistration partition =
                    Objects.requireNonNull(topic.partitions().get(number));
            boolean isUnchanged = old != null && partition == old.partitions().get(number);
            partitions.add(before != null && isUnchanged ? before.assignment().get(number) : partition(partition));
        }
        return new TopicImage(id, topic.name(), configs, partitions);
    }

    private static PartitionImage partition(PartitionRegistration partition) {
        List<Integer> replicas = list(partition.replicas);
        return new PartitionImage(
                replicas,
                Arrays.equals(partition.isr, partition.replicas) ? replicas : list(partition.isr),
                partition.leader,
                partition.leaderEpoch,
                partition.partitionEpoch,
                list(partition.elr),
                list(partition.lastKnownElr),
                Arrays.asList(partition.directories).contains(DirectoryId.LOST)
                        ? replicas.stream()
                                .filter(id -> partition.directory(id).equals(DirectoryId.LOST))
                                .toList()
                        : List.of(),
                list(partition.addingReplicas),
                partition.leaderRecoveryState == LeaderRecoveryState.RECOVERING);
    }

    private static List<Integer> list(int[] ids) {
        return List.copyOf(Replicas.toList(ids));
    }

    private static BrokerImage broker(BrokerRegistration broker) {
        Map<String, Node> listeners = new HashMap<>();
        broker.listeners()
                .forEach((name, address) -> listeners.put(name, new Node(broker.id(), address.host(), address.port())));
        return new BrokerImage(
                broker.id(),
                broker.epoch(),
                Map.copyOf(listeners),
                broker.rack().orElse(null),
                broker.fenced(),
                broker.inControlledShutdown());
    }

    private static Features features(FeaturesImage image, KRaftVersion kraftVersion) {
        // Kafka omits features at level 0, while a missing feature has its default level here.
        Map<String, Integer> levels = new HashMap<>();
        Feature.PRODUCTION_FEATURE_NAMES.forEach(name -> levels.put(name, 0));
        FeatureLevels.finalized(image, kraftVersion).forEach((name, level) -> levels.put(name, level.intValue()));
        return new Features(Map.copyOf(levels), 0);
    }
}
