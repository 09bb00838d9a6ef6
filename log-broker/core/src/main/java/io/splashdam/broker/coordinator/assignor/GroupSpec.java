package io.splashdam.broker.coordinator.assignor;

import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds the input of an assignor: the members of a group and the topics that they subscribe to.
 *
 * @param members the members, by member id
 * @param partitionCounts the number of partitions of every subscribed topic, by topic id
 */
public record GroupSpec(SortedMap<String, MemberSpec> members, SortedMap<UUID, Integer> partitionCounts) {
    /**
     * Describes a member of the group.
     *
     * @param instanceId the {@code group.instance.id} of a static member (KIP-345); null for a dynamic member
     * @param topics the ids of the subscribed topics that exist
     * @param current the member's current target assignment
     */
    public record MemberSpec(@Nullable String instanceId, SortedSet<UUID> topics, Assignment current) {}

    /** Returns the value of a key that must be in the map. */
    static <K, V> V known(Map<K, V> map, K key) {
        V value = map.get(key);
        if (value == null) {
            throw new IllegalStateException("Expected an entry for " + key + ", but there are " + map.keySet());
        }
        return value;
    }

    /** Returns whether all members subscribe to the same topics. */
    boolean isHomogeneous() {
        SortedSet<UUID> first = null;
        for (MemberSpec member : members.values()) {
            if (first == null) {
                first = member.topics();
            } else if (!first.equals(member.topics())) {
                return false;
            }
        }
        return true;
    }
}
