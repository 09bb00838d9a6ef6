package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.coordinator.assignor.Assignment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.ShareGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.modern.MemberAssignmentImpl;

/** Lets Kafka's coordinator use our assignor, so that both coordinators must write the same records. */
public final class OurShareAssignorInKafka implements ShareGroupPartitionAssignor {
    @Override
    public String name() {
        return "ours";
    }

    @Override
    public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber topics) {
        SortedMap<String, SortedSet<UUID>> subscriptions = new TreeMap<>();
        Map<UUID, List<Integer>> assignable = new HashMap<>();
        for (String memberId : group.memberIds()) {
            SortedSet<UUID> topicIds = new TreeSet<>();
            for (Uuid id : group.memberSubscription(memberId).subscribedTopicIds()) {
                topicIds.add(ours(id));
                assignable.put(
                        ours(id),
                        IntStream.range(0, topics.numPartitions(id))
                                .filter(number -> group.isPartitionAssignable(id, number))
                                .boxed()
                                .toList());
            }
            subscriptions.put(memberId, topicIds);
        }
        Map<String, MemberAssignment> members = new HashMap<>();
        ShareAssignor.assign(
                        subscriptions,
                        Assignment.of(assignable),
                        memberId -> ours(group.memberAssignment(memberId).partitions()))
                .forEach((memberId, target) -> members.put(memberId, new MemberAssignmentImpl(kafkas(target))));
        return new GroupAssignment(members);
    }

    /** Converts partitions from Kafka's types. */
    public static Assignment ours(Map<Uuid, ? extends Collection<Integer>> partitions) {
        Map<UUID, Collection<Integer>> converted = new HashMap<>();
        partitions.forEach((id, numbers) -> converted.put(ours(id), numbers));
        return Assignment.of(converted);
    }

    private static UUID ours(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    private static Map<Uuid, Set<Integer>> kafkas(Assignment assignment) {
        Map<Uuid, Set<Integer>> converted = new HashMap<>();
        assignment
                .partitions()
                .forEach((id, numbers) ->
                        converted.put(new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()), numbers));
        return converted;
    }
}
