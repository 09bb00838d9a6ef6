package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.setting.ConfigChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that metadata needs. A topic counts as much as on the broker that has most of its replicas. */
final class MetadataSizes {
    static final int TOPIC_BYTES = 1_000;

    /** An open log with its partition. See "How cost grows" in docs/internals/performance-notes.md. */
    private static final int REPLICA_BYTES = 3_000;

    /** What each node of a cluster holds for a partition, with or without a replica. */
    private static final int PARTITION_BYTES = 1_000;

    /** A setting, an ACL, a user or the quotas of an entity, without the characters of its strings. */
    private static final int ENTRY_BYTES = 320;

    private MetadataSizes() {}

    static long of(@Nullable TopicImage topic) {
        if (topic == null) {
            return 0;
        }
        long partitions = topic.assignment().isEmpty()
                ? (long) topic.partitions() * REPLICA_BYTES
                : ofAssigned(topic.assignment().stream()
                        .map(PartitionImage::replicas)
                        .toList());
        return TOPIC_BYTES + partitions + of(topic.configs());
    }

    /**
     * Returns the size of new partitions.
     *
     * @param assignments the brokers of each partition; empty if the controller spreads them evenly
     */
    static long ofNew(ClusterImage image, long partitions, int replicationFactor, List<List<Integer>> assignments) {
        Membership membership = image.membership();
        if (membership == null) {
            return partitions * REPLICA_BYTES;
        }
        if (!assignments.isEmpty()) {
            return ofAssigned(assignments);
        }
        int brokers = Math.max(1, membership.brokers().size());
        long replicas = (partitions * Math.min(replicationFactor, brokers) + brokers - 1) / brokers;
        return partitions * PARTITION_BYTES + replicas * REPLICA_BYTES;
    }

    private static long ofAssigned(List<List<Integer>> assignments) {
        Map<Integer, Integer> replicas = new HashMap<>();
        long most = 0;
        for (List<Integer> brokers : assignments) {
            for (int broker : brokers) {
                most = Math.max(most, replicas.merge(broker, 1, Integer::sum));
            }
        }
        return (long) assignments.size() * PARTITION_BYTES + most * REPLICA_BYTES;
    }

    static long of(Map<String, String> settings) {
        long bytes = 0;
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            bytes += ofEntry(setting.getKey(), setting.getValue());
        }
        return bytes;
    }

    /** Returns the most that changes can add to settings. */
    static long growthBy(Map<String, String> settings, List<ConfigChange> changes) {
        long bytes = 0;
        for (ConfigChange change : changes) {
            String former = settings.get(change.name());
            if (change.op() == ConfigChange.Op.SET && former != null) {
                bytes += Math.max(0, ofEntry(change.value()) - ofEntry(former));
            } else if (change.op() == ConfigChange.Op.SET || change.op() == ConfigChange.Op.APPEND) {
                bytes += ofEntry(change.name(), change.value());
            }
        }
        return bytes;
    }

    static long of(SecurityImage image) {
        return image.acls().stream().mapToLong(MetadataSizes::of).sum()
                + image.users().keySet().stream()
                        .mapToLong(MetadataSizes::ofUser)
                        .sum()
                + image.quotas().keySet().stream().mapToLong(MetadataSizes::of).sum();
    }

    static long of(Acl acl) {
        return ofEntry(acl.name(), acl.principal(), acl.host());
    }

    /** A user has up to two credentials. */
    static long ofUser(String name) {
        return 2 * ofEntry(name);
    }

    static long of(QuotaEntity entity) {
        return ofEntry(entity.user(), entity.clientId(), entity.ip());
    }

    private static long ofEntry(@Nullable String... texts) {
        long bytes = ENTRY_BYTES;
        for (String text : texts) {
            bytes += text == null ? 0 : 2L * text.length();
        }
        return bytes;
    }
}
