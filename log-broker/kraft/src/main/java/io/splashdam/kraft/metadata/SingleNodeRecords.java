package io.splashdam.kraft.metadata;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;

/**
 * Describes a single node with Kafka's metadata records, as a cluster whose only broker has shut down
 * (docs/internals/design/cluster.md). Pure.
 */
public final class SingleNodeRecords {
    /** The epoch of the broker's registration in the records. */
    public static final long BROKER_EPOCH = 0;

    private static final String MIN_ISR = "min.insync.replicas";
    private static final MetadataVersion VERSION = FeatureLevels.ofNewCluster().metadataVersion();

    private final List<ApiMessageAndVersion> records = new ArrayList<>();
    private final ClusterImage image;
    private final BrokerConfig config;
    private final Uuid directoryId;

    private SingleNodeRecords(ClusterImage image, BrokerConfig config, Uuid directoryId) {
        this.image = image;
        this.config = config;
        this.directoryId = directoryId;
    }

    /**
     * Returns the records of a snapshot.
     *
     * @param config the settings of the node, including the dynamic ones
     * @param nextProducerId is higher than all producer ids that the node has handed out
     */
    public static List<ApiMessageAndVersion> of(
            ClusterImage image, BrokerConfig config, Uuid directoryId, long nextProducerId) {
        var all = new SingleNodeRecords(image, config, directoryId);
        all.addFeatures();
        all.addBroker(nextProducerId);
        all.addBrokerSettings();
        image.topics().forEach(all::addTopic);
        image.configuredGroups()
                .forEach(group -> all.addSettings(ConfigResource.Type.GROUP, group, image.groupConfigs(group)));
        SecurityRecords.of(image.security()).forEach(all::add);
        return all.records;
    }

    private void addFeatures() {
        records.addAll(FeatureLevels.ofNewCluster().records());
        add(new FeatureLevelRecord().setName(TransactionVersion.FEATURE).setFeatureLevel((short)
                image.features().transactionVersion()));
    }

    private void addBroker(long nextProducerId) {
        var registration = new RegisterBrokerRecord()
                .setBrokerId(image.nodeId())
                .setBrokerEpoch(BROKER_EPOCH)
                .setLogDirs(List.of(directoryId))
                .setFenced(true);
        records.add(new ApiMessageAndVersion(registration, VERSION.registerBrokerRecordVersion()));
        if (nextProducerId > 0) {
            add(new ProducerIdsRecord().setBrokerId(image.nodeId()).setNextProducerId(nextProducerId));
        }
    }

    /** With eligible leader replicas (KIP-966), {@code min.insync.replicas} is set for the cluster and never for one broker. */
    private void addBrokerSettings() {
        String node = String.valueOf(image.nodeId());
        Map<String, String> ofCluster = new TreeMap<>(image.brokerConfigs(""));
        Map<String, String> ofNode = new TreeMap<>(image.brokerConfigs(node));
        ofCluster.put(MIN_ISR, String.valueOf(TopicConfig.minInSyncReplicasOfNewCluster(config)));
        ofNode.remove(MIN_ISR);
        addSettings(ConfigResource.Type.BROKER, "", ofCluster);
        addSettings(ConfigResource.Type.BROKER, node, ofNode);
    }

    private void addTopic(TopicImage topic) {
        Uuid id = new Uuid(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits());
        add(new TopicRecord().setName(topic.name()).setTopicId(id));
        // Kafka's controller does not understand units, such as 7d.
        addSettings(
                ConfigResource.Type.TOPIC,
                topic.name(),
                TopicConfig.of(config, topic.configs()).overrides());
        for (int number = 0; number < topic.partitions(); number++) {
            addPartition(id, number, image.leaderEpoch(topic));
        }
    }

    /** The node is also the last known leader, so it is elected even if it crashes while it registers. */
    private void addPartition(Uuid topicId, int number, int leaderEpoch) {
        List<Integer> node = List.of(image.nodeId());
        var partition = new PartitionRecord()
                .setTopicId(topicId)
                .setPartitionId(number)
                .setReplicas(node)
                .setDirectories(List.of(directoryId))
                .setEligibleLeaderReplicas(node)
                .setLastKnownElr(node)
                .setLeader(PartitionImage.NO_LEADER)
                .setLeaderEpoch(leaderEpoch)
                .setPartitionEpoch(0);
        records.add(new ApiMessageAndVersion(partition, VERSION.partitionRecordVersion()));
    }

    private void addSettings(ConfigResource.Type type, String resource, Map<String, String> settings) {
        settings.forEach((name, value) -> add(new ConfigRecord()
                .setResourceType(type.id())
                .setResourceName(resource)
                .setName(name)
                .setValue(value)));
    }

    private void add(ApiMessage record) {
        records.add(new ApiMessageAndVersion(record, (short) 0));
    }
}
