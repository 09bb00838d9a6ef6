package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Settings;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a topic that its replicas on one broker of a cluster apply.
 *
 * @param minInSyncReplicas {@code min.insync.replicas}
 * @param allowsUncleanElection {@code unclean.leader.election.enable}
 * @param isLeaderThrottled tests whether {@code leader.replication.throttled.replicas} lists a partition on this broker
 * @param isFollowerThrottled the same for {@code follower.replication.throttled.replicas}
 */
public record ReplicaSettings(
        int minInSyncReplicas,
        boolean allowsUncleanElection,
        IntPredicate isLeaderThrottled,
        IntPredicate isFollowerThrottled) {
    /** Reads the settings of a topic, which must be valid and in canonical form. */
    public static ReplicaSettings of(BrokerConfig broker, Map<String, String> overrides) {
        String unclean = overrides.get(TopicSettings.UNCLEAN_ELECTION.name());
        return new ReplicaSettings(
                TopicConfig.minInSyncReplicas(broker, overrides),
                unclean == null
                        ? broker.settings().bool(TopicSettings.UNCLEAN_ELECTION)
                        : Boolean.parseBoolean(unclean),
                listed(overrides.get(TopicSettings.LEADER_THROTTLED.name()), broker.nodeId()),
                listed(overrides.get(TopicSettings.FOLLOWER_THROTTLED.name()), broker.nodeId()));
    }

    private static IntPredicate listed(@Nullable String replicas, int nodeId) {
        if (replicas == null) {
            return partition -> false;
        }
        // The numbers are compared as text without leading zeros, because they may exceed any integer type.
        Set<String> listed = Set.copyOf(Settings.elements(replicas.replaceAll("\\b0+(?=\\d)", "")));
        return partition -> listed.contains("*") || listed.contains(partition + ":" + nodeId);
    }
}
