package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.MetadataCommand.BrokerConfigured;
import io.splashdam.broker.controller.MetadataCommand.CommandsCounted;
import io.splashdam.broker.controller.MetadataCommand.FeatureSet;
import io.splashdam.broker.controller.MetadataCommand.GroupConfigured;
import io.splashdam.broker.controller.MetadataCommand.NodeStarted;
import io.splashdam.broker.controller.MetadataCommand.PartitionsAdded;
import io.splashdam.broker.controller.MetadataCommand.ProducerIdsReserved;
import io.splashdam.broker.controller.MetadataCommand.TopicConfigured;
import io.splashdam.broker.controller.MetadataCommand.TopicCreated;
import io.splashdam.broker.controller.MetadataCommand.TopicDeleted;
import io.splashdam.broker.controller.MetadataCommand.TopicTombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The cluster metadata and the rules for changing it. Pure: it has no clock, file or thread. Only {@link #replay}
 * changes the state.
 *
 * <p>Owned by the controller's thread. The result of {@link #image} is immutable and can be used by any thread, which
 * may also call {@link #nextProducerId}.
 */
final class MetadataShard {
    private final SecurityState security = new SecurityState();
    private ClusterImage image;
    private volatile long nextProducerId;
    private long commands;

    MetadataShard(String clusterId, int nodeId) {
        image = ClusterImage.empty(clusterId, nodeId);
    }

    ClusterImage image() {
        image = security.update(image);
        return image;
    }

    /** Returns the number of commands since the node was created. */
    long commands() {
        return commands;
    }

    /**
     * The result of a request: either a command to append, or an error.
     *
     * @param undo the command that undoes the change if it cannot be applied; null if it must not be undone
     */
    record MetadataDecision(
            @Nullable MetadataCommand command, @Nullable MetadataCommand undo, ErrorCode error, String message) {
        static MetadataDecision append(MetadataCommand command) {
            return new MetadataDecision(command, null, ErrorCode.NONE, "");
        }

        static MetadataDecision append(MetadataCommand command, MetadataCommand undo) {
            return new MetadataDecision(command, undo, ErrorCode.NONE, "");
        }

        static MetadataDecision refuse(ErrorCode error, String message) {
            return new MetadataDecision(null, null, error, message);
        }
    }

    NodeStarted start() {
        return new NodeStarted(image.startCount() + 1);
    }

    /**
     * Creates a topic. Checks the name against existing topics again, because others may have been created since {@link
     * NewTopicCheck}.
     */
    MetadataDecision create(UUID id, String name, int partitions, Map<String, String> configs) {
        Outcome refusal = NewTopicCheck.checkExisting(name, image);
        if (refusal != null) {
            return MetadataDecision.refuse(refusal.error(), refusal.message());
        }
        return MetadataDecision.append(
                new TopicCreated(id, name, partitions, configs, image.startCount()), new TopicDeleted(id));
    }

    MetadataDecision delete(@Nullable TopicImage topic) {
        if (topic == null) {
            return MetadataDecision.refuse(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no such topic.");
        }
        return MetadataDecision.append(new TopicDeleted(topic.id()));
    }

    /**
     * Changes the settings of a topic.
     *
     * @param change returns the new settings for the current ones; may throw {@link ConfigException}
     */
    MetadataDecision configure(String name, UnaryOperator<Map<String, String>> change) {
        TopicImage topic = image.topic(name);
        try {
            // Kafka checks the settings before it looks for the topic.
            Map<String, String> changed = change.apply(topic == null ? Map.of() : topic.configs());
            return topic == null
                    ? MetadataDecision.refuse(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + name + "'.")
                    : MetadataDecision.append(new TopicConfigured(topic.id(), changed));
        } catch (ConfigException e) {
            return MetadataDecision.refuse(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Changes dynamic broker settings.
     *
     * @param broker this node's id, or empty for the default of all brokers
     * @param change returns the new settings for the current ones; may throw {@link ConfigException}
     */
    MetadataDecision configureBroker(String broker, UnaryOperator<Map<String, String>> change) {
        try {
            return MetadataDecision.append(new BrokerConfigured(broker, change.apply(image.brokerConfigs(broker))));
        } catch (ConfigException e) {
            return MetadataDecision.refuse(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Changes the settings of a group.
     *
     * @param change returns the new settings for the current ones; may throw {@link ConfigException}
     */
    MetadataDecision configureGroup(String group, UnaryOperator<Map<String, String>> change) {
        try {
            return MetadataDecision.append(new GroupConfigured(group, change.apply(image.groupConfigs(group))));
        } catch (ConfigException e) {
            return MetadataDecision.refuse(ErrorCode.INVALID_CONFIG, e.getMessage());
        }
    }

    /** Changes the level of {@code transaction.version}. The caller has already checked that the level is supported. */
    MetadataDecision setTransactionVersion(int level, FeatureChange how) {
        int now = image.features().transactionVersion();
        if (level < now && how == FeatureChange.UPGRADE) {
            return MetadataDecision.refuse(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    TransactionVersion.FEATURE + " is " + now + " now. Use a downgrade to lower it to " + level + ".");
        }
        if (level > now && how != FeatureChange.UPGRADE) {
            return MetadataDecision.refuse(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    TransactionVersion.FEATURE + " is " + now + " now. Use an upgrade to raise it to " + level + ".");
        }
        int change = image.features().changes() + 1;
        return MetadataDecision.append(new FeatureSet(TransactionVersion.FEATURE, level, change));
    }

    /**
     * Adds partitions to a topic.
     *
     * @param assignments the brokers of each new partition; null if the controller assigns them
     */
    MetadataDecision addPartitions(String name, int total, @Nullable List<List<Integer>> assignments) {
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return MetadataDecision.refuse(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + name + "'.");
        }
        if (total <= topic.partitions()) {
            return MetadataDecision.refuse(
                    ErrorCode.INVALID_PARTITIONS,
                    "Topic '" + name + "' has " + topic.partitions() + " partitions; " + total
                            + " is not an increase.");
        }
        if (total - topic.partitions() > Topics.MAX_NEW_PARTITIONS_PER_REQUEST) {
            Outcome tooMany = Topics.tooMany(total - topic.partitions());
            return MetadataDecision.refuse(tooMany.error(), tooMany.message());
        }
        String badAssignment = assignments == null ? null : checkAssignments(assignments, total - topic.partitions());
        if (badAssignment != null) {
            return MetadataDecision.refuse(ErrorCode.INVALID_REPLICA_ASSIGNMENT, badAssignment);
        }
        if (topic.isInternal()) {
            Outcome refusal = Topics.cannotGrow(name);
            return MetadataDecision.refuse(refusal.error(), refusal.message());
        }
        return MetadataDecision.append(
                new PartitionsAdded(topic.id(), total), new PartitionsAdded(topic.id(), topic.partitions()));
    }

    private @Nullable String checkAssignments(List<List<Integer>> assignments, int added) {
        if (assignments.size() != added) {
            return "Expected broker assignments for " + added + " new partitions, but found " + assignments.size()
                    + ".";
        }
        for (List<Integer> brokers : assignments) {
            if (!brokers.equals(List.of(image.nodeId()))) {
                return "A new partition is assigned to brokers " + brokers + ", but the only broker is "
                        + image.nodeId() + ".";
            }
        }
        return null;
    }

    /**
     * Reserves producer ids: from {@link #nextProducerId} up to, but not including, the end in the returned command.
     */
    ProducerIdsReserved reserveProducerIds(int count) {
        return new ProducerIdsReserved(nextProducerId + count);
    }

    long nextProducerId() {
        return nextProducerId;
    }

    void replay(MetadataCommand command) {
        commands++;
        switch (command) {
            case NodeStarted started -> image = image.withStartCount(started.number());
            case TopicCreated t ->
                image = image.withTopic(
                        new TopicImage(t.id(), t.name(), t.partitions(), t.configs(), t.createdAtStart()));
            case TopicDeleted deleted -> image = image.withoutTopic(deleted.id());
            case TopicConfigured configured -> image = image.withConfigs(configured.id(), configured.configs());
            case PartitionsAdded added -> image = image.withPartitions(added.id(), added.partitions());
            case ProducerIdsReserved reserved -> nextProducerId = reserved.next();
            case TopicTombstone forgotten -> image = image.withDeletedTopic(forgotten.id());
            case BrokerConfigured configured ->
                image = image.withBrokerConfigs(configured.broker(), configured.configs());
            case GroupConfigured configured -> image = image.withGroupConfigs(configured.group(), configured.configs());
            case FeatureSet set -> image = image.withFeature(set.name(), set.level(), set.change());
            case SecurityCommand change -> security.replay(change);
            case CommandsCounted counted -> commands = counted.count();
        }
    }

    /** Returns commands that create the current state from an empty one. */
    List<MetadataCommand> snapshot() {
        return snapshot(image(), nextProducerId, commands);
    }

    static List<MetadataCommand> snapshot(ClusterImage image, long nextProducerId, long commands) {
        List<MetadataCommand> snapshot = new ArrayList<>();
        snapshot.add(new NodeStarted(image.startCount()));
        snapshot.add(new ProducerIdsReserved(nextProducerId));
        for (TopicImage t : image.topics()) {
            snapshot.add(new TopicCreated(t.id(), t.name(), t.partitions(), t.configs(), t.createdAtStart()));
        }
        for (UUID id : image.deletedTopics()) {
            snapshot.add(new TopicTombstone(id));
        }
        for (String broker : image.configuredBrokers()) {
            snapshot.add(new BrokerConfigured(broker, image.brokerConfigs(broker)));
        }
        for (String group : image.configuredGroups()) {
            snapshot.add(new GroupConfigured(group, image.groupConfigs(group)));
        }
        int changes = image.features().changes();
        image.features().levels().forEach((name, level) -> snapshot.add(new FeatureSet(name, level, changes)));
        SecurityState.addTo(image.security(), snapshot);
        snapshot.add(new CommandsCounted(commands));
        return snapshot;
    }
}
