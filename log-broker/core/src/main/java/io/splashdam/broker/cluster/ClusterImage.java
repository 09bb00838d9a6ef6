package io.splashdam.broker.cluster;

import io.splashdam.broker.cluster.security.SecurityImage;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds an image of the cluster metadata at one point in time. Immutable, so any thread can read it. Each change of the
 * metadata creates a new image.
 *
 * <p>A single node has no {@link Membership}: it is the only replica and the leader of every partition.
 */
public final class ClusterImage {
    /** The internal topic that stores consumer groups and their offsets. */
    public static final String OFFSETS_TOPIC = "__consumer_offsets";
    /** The internal topic that stores the state of transactions. */
    public static final String TRANSACTIONS_TOPIC = "__transaction_state";
    /** The internal topic that stores the delivery state of share groups. */
    public static final String SHARE_STATE_TOPIC = "__share_group_state";
    /** The internal topic of the schema registry. It is protected even if this node does not run a registry. */
    public static final String SCHEMAS_TOPIC = "__schemas";

    /** The name of Kafka's metadata log. Here it is not a topic, but the name is reserved. */
    public static final String METADATA_TOPIC = "__cluster_metadata";

    private final String clusterId;
    private final int nodeId;
    private final int startCount;
    private final Map<String, TopicImage> byName;
    private final Map<UUID, TopicImage> byId;
    private final Set<UUID> deleted;
    private final Map<String, Map<String, String>> brokerConfigs;
    private final Map<String, Map<String, String>> groupConfigs;
    private final Features features;
    private final SecurityImage security;
    private final @Nullable Membership membership;

    private ClusterImage(
            String clusterId,
            int nodeId,
            int startCount,
            Map<String, TopicImage> byName,
            Map<UUID, TopicImage> byId,
            Set<UUID> deleted,
            Map<String, Map<String, String>> brokerConfigs,
            Map<String, Map<String, String>> groupConfigs,
            Features features,
            SecurityImage security,
            @Nullable Membership membership) {
        this.membership = membership;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.startCount = startCount;
        this.byName = byName;
        this.byId = byId;
        this.deleted = deleted;
        this.brokerConfigs = brokerConfigs;
        this.groupConfigs = groupConfigs;
        this.features = features;
        this.security = security;
    }

    /** Returns the image of a new cluster without topics and settings. */
    public static ClusterImage empty(String clusterId, int nodeId) {
        return new ClusterImage(
                clusterId,
                nodeId,
                0,
                Map.of(),
                Map.of(),
                Set.of(),
                Map.of(),
                Map.of(),
                Features.DEFAULTS,
                SecurityImage.EMPTY,
                null);
    }

    /**
     * Returns the image of a cluster, as one of its nodes sees it. The maps must not be changed afterwards.
     *
     * @param brokerConfigs see {@link #brokerConfigs}
     */
    public static ClusterImage ofCluster(
            String clusterId,
            int nodeId,
            Membership membership,
            Collection<TopicImage> topics,
            Map<String, Map<String, String>> brokerConfigs,
            Map<String, Map<String, String>> groupConfigs,
            Features features) {
        Map<String, TopicImage> names = new HashMap<>();
        Map<UUID, TopicImage> ids = new HashMap<>();
        for (TopicImage topic : topics) {
            names.put(topic.name(), topic);
            ids.put(topic.id(), topic);
        }
        return new ClusterImage(
                clusterId,
                nodeId,
                0,
                Collections.unmodifiableMap(names),
                ids,
                Set.of(),
                brokerConfigs,
                groupConfigs,
                features,
                SecurityImage.EMPTY,
                membership);
    }

    /** Returns whether this node belongs to a cluster, even if that has only one broker. */
    public boolean isCluster() {
        return membership != null;
    }

    /** Returns the brokers of the cluster, or null on a single node. */
    public @Nullable Membership membership() {
        return membership;
    }

    /** Returns a registered broker, or null if there is none with this id. A single node is not registered. */
    public @Nullable BrokerImage broker(int id) {
        return membership == null ? null : membership.brokers().get(id);
    }

    /** Returns the replicas and the leader of an existing partition. */
    public PartitionImage partition(TopicImage topic, int number) {
        if (membership != null) {
            return topic.assignment().get(number);
        }
        List<Integer> self = List.of(nodeId);
        return new PartitionImage(self, self, nodeId, leaderEpoch(topic), 0);
    }

    /** Returns the id of the cluster. */
    public String clusterId() {
        return clusterId;
    }

    /** Returns the id of this node. */
    public int nodeId() {
        return nodeId;
    }

    /** Returns how many times this node has been started with its data directory, including the current start. */
    public int startCount() {
        return startCount;
    }

    /** Returns the topic with this name, or null if it does not exist. */
    public @Nullable TopicImage topic(String name) {
        return byName.get(name);
    }

    /** Returns the topic with this id, or null if it does not exist. */
    public @Nullable TopicImage topic(UUID id) {
        return byId.get(id);
    }

    /** Returns all topics, including the internal ones. */
    public Collection<TopicImage> topics() {
        return byName.values();
    }

    /**
     * Returns whether a topic with this id existed and has been deleted. Recovery ignores its records in the journal.
     */
    public boolean isDeleted(UUID id) {
        return deleted.contains(id);
    }

    /** Returns the current leader epoch of all partitions of a topic on a single node. */
    public int leaderEpoch(TopicImage topic) {
        return topic.leaderEpoch(startCount);
    }

    /** Returns a copy with another number of starts. */
    public ClusterImage withStartCount(int number) {
        return new ClusterImage(
                clusterId,
                nodeId,
                number,
                byName,
                byId,
                deleted,
                brokerConfigs,
                groupConfigs,
                features,
                security,
                membership);
    }

    /** Returns a copy in which the topic is added or replaced. */
    public ClusterImage withTopic(TopicImage topic) {
        Map<String, TopicImage> names = new HashMap<>(byName);
        Map<UUID, TopicImage> ids = new HashMap<>(byId);
        names.put(topic.name(), topic);
        ids.put(topic.id(), topic);
        return new ClusterImage(
                clusterId,
                nodeId,
                startCount,
                Map.copyOf(names),
                Map.copyOf(ids),
                deleted,
                brokerConfigs,
                groupConfigs,
                features,
                security,
                membership);
    }

    /** Returns a copy in which an existing topic has {@code count} partitions. */
    public ClusterImage withPartitions(UUID id, int count) {
        return withTopic(existing(id).withPartitions(count));
    }

    /** Returns a copy in which the settings of an existing topic are replaced. */
    public ClusterImage withConfigs(UUID id, Map<String, String> configs) {
        return withTopic(existing(id).withConfigs(configs));
    }

    /** Returns a copy without the topic. Its id is marked as deleted. */
    public ClusterImage withoutTopic(UUID id) {
        return withoutTopics(List.of(id));
    }

    /** Returns a copy without some existing topics. Their ids are marked as deleted. */
    public ClusterImage withoutTopics(List<UUID> topicIds) {
        Map<String, TopicImage> names = new HashMap<>(byName);
        Map<UUID, TopicImage> ids = new HashMap<>(byId);
        Set<UUID> removed = new HashSet<>(deleted);
        for (UUID id : topicIds) {
            names.remove(existing(id).name());
            ids.remove(id);
            removed.add(id);
        }
        return new ClusterImage(
                clusterId,
                nodeId,
                startCount,
                Map.copyOf(names),
                Map.copyOf(ids),
                Set.copyOf(removed),
                brokerConfigs,
                groupConfigs,
                features,
                security,
                membership);
    }

    /** Returns a copy in which the id is marked as that of a deleted topic. */
    public ClusterImage withDeletedTopic(UUID id) {
        Set<UUID> removed = new HashSet<>(deleted);
        removed.add(id);
        return new ClusterImage(
                clusterId,
                nodeId,
                startCount,
                byName,
                byId,
                Set.copyOf(removed),
                brokerConfigs,
                groupConfigs,
                features,
                security,
                membership);
    }

    /** Returns the ids of all deleted topics. */
    public Set<UUID> deletedTopics() {
        return deleted;
    }

    /**
     * Returns the dynamic settings of one broker or of all brokers (KIP-226).
     *
     * @param broker the id of a broker as a string, or an empty string for the settings of all brokers
     */
    public Map<String, String> brokerConfigs(String broker) {
        return brokerConfigs.getOrDefault(broker, Map.of());
    }

    /** Returns a copy in which the dynamic settings of one broker, or of all brokers, are replaced. */
    public ClusterImage withBrokerConfigs(String broker, Map<String, String> configs) {
        return new ClusterImage(
                clusterId,
                nodeId,
                startCount,
                byName,
                byId,
                deleted,
                with(brokerConfigs, broker, configs),
                groupConfigs,
                features,
                security,
                membership);
    }

    /** Returns whether this node has the same dynamic settings in another image. */
    public boolean hasSameBrokerConfigs(ClusterImage other) {
        String node = String.valueOf(nodeId);
        return brokerConfigs("").equals(other.brokerConfigs(""))
                && brokerConfigs(node).equals(other.brokerConfigs(node));
    }

    /** Returns the ids of the brokers with dynamic settings. An empty string stands for all brokers. */
    public Set<String> configuredBrokers() {
        return brokerConfigs.keySet();
    }

    /** Returns the settings of a consumer group. They are empty if the group uses the settings of the broker. */
    public Map<String, String> groupConfigs(String group) {
        return groupConfigs.getOrDefault(group, Map.of());
    }

    /** Returns a copy in which the settings of a consumer group are replaced. */
    public ClusterImage withGroupConfigs(String group, Map<String, String> configs) {
        return new ClusterImage(
                clusterId,
                nodeId,
                startCount,
                byName,
                byId,
                deleted,
                brokerConfigs,
                with(groupConfigs, group, configs),
                features,
                security,
                membership);
    }

    /** Returns the consumer groups with settings of their own, whether they have members or not. */
    public Set<String> configuredGroups() {
        return groupConfigs.keySet();
    }

    /** Returns the levels of the features. */
    public Features features() {
        return features;
    }

    /** Returns whether the feature {@code share.version} is on, as it always is on a single node. */
    public boolean allowsShareGroups() {
        return !isCluster() || features().levels().getOrDefault(Features.SHARE_VERSION, 0) > 0;
    }

    /**
     * Returns an epoch that increases with each change of a feature and with each start. Clients use the features with
     * the highest epoch.
     */
    public long featuresEpoch() {
        return membership != null ? membership.metadataOffset() : (long) startCount + features.changes();
    }

    /**
     * Returns a copy in which a feature has another level.
     *
     * @param change the sequential number of this change
     */
    public ClusterImage withFeature(String name, int level, int change) {
        Features changed = features.with(name, level, change);
        return new ClusterImage(
                clusterId,
                nodeId,
                startCount,
                byName,
                byId,
                deleted,
                brokerConfigs,
                groupConfigs,
                changed,
                security,
                membership);
    }

    /** Returns the users, ACLs and quotas. */
    public SecurityImage security() {
        return security;
    }

    /** Returns a copy with other users, ACLs and quotas. */
    public ClusterImage withSecurity(SecurityImage changed) {
        return new ClusterImage(
                clusterId,
                nodeId,
                startCount,
                byName,
                byId,
                deleted,
                brokerConfigs,
                groupConfigs,
                features,
                changed,
                membership);
    }

    private static Map<String, Map<String, String>> with(
            Map<String, Map<String, String>> all, String name, Map<String, String> configs) {
        Map<String, Map<String, String>> changed = new HashMap<>(all);
        changed.put(name, Map.copyOf(configs));
        if (configs.isEmpty()) {
            changed.remove(name);
        }
        return Map.copyOf(changed);
    }

    private TopicImage existing(UUID id) {
        TopicImage topic = byId.get(id);
        if (topic == null) {
            throw new IllegalStateException("Expected topic id " + id + " in the metadata, but it is not there");
        }
        return topic;
    }
}
