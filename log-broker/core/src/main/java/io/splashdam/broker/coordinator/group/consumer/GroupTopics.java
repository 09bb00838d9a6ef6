package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.assignor.GroupSpec;
import io.splashdam.broker.coordinator.assignor.GroupSpec.MemberSpec;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Looks up the subscribed topics of a group in the cluster metadata. */
public final class GroupTopics {
    private GroupTopics() {}

    /** Returns the ids of those topics that exist. */
    public static SortedSet<UUID> ids(SortedSet<String> names, ClusterImage image) {
        SortedSet<UUID> ids = new TreeSet<>();
        for (String name : names) {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                ids.add(topic.id());
            }
        }
        return ids;
    }

    /**
     * Returns a hash that changes when one of the topics is created, deleted, recreated or gets more partitions. It is
     * 0 without topics.
     *
     * <p>The hash function is not Kafka's. If a Kafka broker takes over the group, the only effect is one additional
     * comparison.
     */
    public static long metadataHash(SortedSet<String> names, ClusterImage image) {
        long hash = 0;
        for (String name : names) {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                hash = mix(hash ^ topic.id().getMostSignificantBits());
                hash = mix(hash ^ topic.id().getLeastSignificantBits());
                hash = mix(hash ^ topic.partitions());
            }
        }
        return hash;
    }

    /** The finalizer of SplitMix64: changing one bit of the input changes about half of the bits of the result. */
    private static long mix(long bits) {
        long mixed = bits + 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ mixed >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }

    /** Returns the input for an assignor. */
    static GroupSpec spec(ConsumerGroup group, ClusterImage image) {
        SortedMap<String, MemberSpec> members = new TreeMap<>();
        SortedMap<UUID, Integer> counts = new TreeMap<>();
        Map<SortedSet<String>, SortedSet<UUID>> idsByNames = new java.util.HashMap<>();
        for (ConsumerMember member : group.members()) {
            SortedSet<UUID> ids = idsByNames.computeIfAbsent(
                    group.topicsOf(member.subscription()), names -> counted(names, image, counts));
            Assignment target = group.target(member.memberId());
            members.put(member.memberId(), new MemberSpec(member.subscription().instanceId(), ids, target));
        }
        return new GroupSpec(members, counts);
    }

    private static SortedSet<UUID> counted(
            SortedSet<String> names, ClusterImage image, SortedMap<UUID, Integer> counts) {
        SortedSet<UUID> ids = ids(names, image);
        for (UUID id : ids) {
            TopicImage topic = image.topic(id);
            if (topic != null) {
                counts.put(id, topic.partitions());
            }
        }
        return ids;
    }
}
