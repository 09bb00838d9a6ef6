package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics.NewTopic;
import io.splashdam.broker.controller.Topics.PartitionReplicas;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates a request for a new topic. Pure.
 *
 * <p>The order of the checks is the same as in Kafka's controller: name, existing topics, settings, then replicas and
 * partitions. Clients depend on this order. For example, Kafka Connect requests a replication factor of 3 and expects
 * TOPIC_ALREADY_EXISTS if its topics exist.
 *
 * <p>In a cluster, the checks against existing topics and brokers are left to the controller, because this broker's
 * image may be behind.
 */
final class NewTopicCheck {
    private static final int DEFAULT = -1;

    private NewTopicCheck() {}

    /** Returns the error of an invalid request, or null if the request is valid. */
    static @Nullable Outcome check(NewTopic request, ClusterImage image, BrokerConfig broker) {
        Outcome refusal = checkName(request.name());
        if (refusal == null && !image.isCluster()) {
            refusal = checkExisting(request.name(), image);
        }
        if (refusal == null) {
            refusal = checkConfigs(request.configs(), broker);
        }
        if (refusal == null) {
            refusal = request.assignments().isEmpty() ? checkCounts(request, image) : checkAssignments(request, image);
        }
        return refusal;
    }

    private static @Nullable Outcome checkName(String name) {
        if (name.equals(ClusterImage.METADATA_TOPIC)) {
            return refused(
                    ErrorCode.INVALID_REQUEST,
                    "Topic '" + name + "' is reserved for the cluster metadata. Choose another name.");
        }
        String badName = TopicNames.check(name);
        return badName == null ? null : refused(ErrorCode.INVALID_TOPIC_EXCEPTION, badName);
    }

    /** Checks the name against existing topics. Returns null if it can be used. */
    static @Nullable Outcome checkExisting(String name, ClusterImage image) {
        if (image.topic(name) != null) {
            return refused(ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
        }
        if (name.indexOf('.') < 0 && name.indexOf('_') < 0) {
            return null;
        }
        for (TopicImage other : image.topics()) {
            if (TopicNames.collide(name, other.name())) {
                return refused(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "Topic '" + name + "' collides with existing topic '" + other.name()
                                + "', because metric names do not distinguish '.' and '_'. Choose another name.");
            }
        }
        return null;
    }

    /** Checks the name for a file system that ignores case, on which two such topics would share their directories. */
    static @Nullable Outcome checkCase(String name, ClusterImage image) {
        for (TopicImage other : image.topics()) {
            if (name.equalsIgnoreCase(other.name()) && !name.equals(other.name())) {
                return refused(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "Topic '" + name + "' collides with existing topic '" + other.name()
                                + "', because the file system of the broker ignores case. Choose another name.");
            }
        }
        return null;
    }

    private static @Nullable Outcome checkConfigs(Map<String, String> configs, BrokerConfig broker) {
        for (Map.Entry<String, String> config : configs.entrySet()) {
            if (config.getValue() == null) {
                return refused(
                        ErrorCode.INVALID_CONFIG,
                        config.getKey() + "=null: specify a value, or leave the key out for the default");
            }
        }
        try {
            TopicConfig.of(broker, configs);
            return null;
        } catch (ConfigException e) {
            return refused(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable Outcome checkCounts(NewTopic request, ClusterImage image) {
        int replicas = request.replicationFactor();
        int partitions = request.partitions();
        if (replicas == 0 || replicas < DEFAULT) {
            return refused(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor was " + replicas + "; it must be at least 1.");
        }
        if (partitions == 0 || partitions < DEFAULT) {
            return refused(
                    ErrorCode.INVALID_PARTITIONS,
                    "Number of partitions was " + partitions + "; it must be at least 1.");
        }
        if (partitions > Topics.MAX_NEW_PARTITIONS_PER_REQUEST) {
            return Topics.tooMany(partitions);
        }
        return replicas <= 1 || image.isCluster()
                ? null
                : refused(
                        ErrorCode.INVALID_REPLICATION_FACTOR,
                        "Replication factor was " + replicas + ", but there is 1 broker; use 1.");
    }

    private static @Nullable Outcome checkAssignments(NewTopic request, ClusterImage image) {
        if (request.partitions() != DEFAULT || request.replicationFactor() != DEFAULT) {
            return refused(
                    ErrorCode.INVALID_REQUEST,
                    "With a replica assignment, the number of partitions and the replication factor must be -1.");
        }
        Set<Integer> partitions = new HashSet<>();
        for (PartitionReplicas assignment : request.assignments()) {
            if (!partitions.add(assignment.partition())) {
                return badAssignment("Partition " + assignment.partition() + " is assigned more than once.");
            }
            if (!image.isCluster() && !assignment.brokers().equals(List.of(image.nodeId()))) {
                return badAssignment("Partition " + assignment.partition() + " is assigned to brokers "
                        + assignment.brokers() + ", but the only broker is " + image.nodeId() + ".");
            }
        }
        for (int partition = 0; partition < partitions.size(); partition++) {
            if (!partitions.contains(partition)) {
                return badAssignment("The assigned partitions must be numbered from 0 without gaps, but " + partition
                        + " is missing.");
            }
        }
        return null;
    }

    private static Outcome badAssignment(String message) {
        return refused(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
    }

    private static Outcome refused(ErrorCode error, String message) {
        return new Outcome(error, message, null);
    }
}
