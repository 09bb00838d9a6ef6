package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.coordinator.assignor.Assignment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * Assigns partitions to the members of a share group, with the properties of Kafka's assignor {@code simple}.
 *
 * <p>Topics with the same subscribers are assigned together. Each of their partitions gets the same number of members:
 * the smallest number with which no member is left out. The members' numbers of partitions differ by at most one. With 5
 * members and 2 partitions, each partition has 3 members, and one member has both partitions. Members keep their
 * partitions as far as these rules allow.
 */
final class ShareAssignor {
    static final String NAME = "simple";

    private record Partition(UUID topicId, int number) {}

    /** The number of members that each partition still needs. Partitions that need none are removed. */
    private final Map<Partition, Integer> vacancies = new LinkedHashMap<>();

    private final Map<String, Set<Partition>> assigned = new LinkedHashMap<>();
    private final int minPerMember;

    /** The number of members that must still get one partition more than {@link #minPerMember}. */
    private int extrasLeft;

    private ShareAssignor(List<String> memberIds, List<Partition> partitions) {
        int membersPerPartition = (memberIds.size() + partitions.size() - 1) / partitions.size();
        partitions.forEach(partition -> vacancies.put(partition, membersPerPartition));
        memberIds.forEach(memberId -> assigned.put(memberId, new HashSet<>()));
        minPerMember = membersPerPartition * partitions.size() / memberIds.size();
        extrasLeft = membersPerPartition * partitions.size() % memberIds.size();
    }

    /**
     * Returns the new target assignment of each member.
     *
     * @param subscriptions the topics of each member
     * @param assignable the partitions that may be assigned
     * @param previous returns the previous target assignment of a member
     */
    static Map<String, Assignment> assign(
            SortedMap<String, SortedSet<UUID>> subscriptions,
            Assignment assignable,
            Function<String, Assignment> previous) {
        Map<String, Map<UUID, List<Integer>>> targets = new TreeMap<>();
        subscriptions.keySet().forEach(memberId -> targets.put(memberId, new TreeMap<>()));
        bySubscribers(subscriptions, assignable).forEach((memberIds, partitions) -> {
            ShareAssignor assignor = new ShareAssignor(memberIds, partitions);
            assignor.keep(previous);
            assignor.fill();
            assignor.assigned.forEach((memberId, own) -> addTo(Objects.requireNonNull(targets.get(memberId)), own));
        });
        Map<String, Assignment> result = new TreeMap<>();
        targets.forEach((memberId, target) -> result.put(memberId, Assignment.of(target)));
        return result;
    }

    private static Map<List<String>, List<Partition>> bySubscribers(
            SortedMap<String, SortedSet<UUID>> subscriptions, Assignment assignable) {
        Map<UUID, List<String>> subscribers = new TreeMap<>();
        subscriptions.forEach((memberId, topicIds) -> topicIds.forEach(topicId ->
                subscribers.computeIfAbsent(topicId, id -> new ArrayList<>()).add(memberId)));
        Map<List<String>, List<Partition>> partitions = new LinkedHashMap<>();
        subscribers.forEach((topicId, memberIds) -> {
            for (int number : assignable.of(topicId)) {
                partitions.computeIfAbsent(memberIds, ids -> new ArrayList<>()).add(new Partition(topicId, number));
            }
        });
        return partitions;
    }

    private static void addTo(Map<UUID, List<Integer>> target, Set<Partition> partitions) {
        partitions.forEach(partition -> target.computeIfAbsent(partition.topicId(), id -> new ArrayList<>())
                .add(partition.number()));
    }

    /** All members keep their minimum first, so that an extra partition of one does not displace another member. */
    private void keep(Function<String, Assignment> previous) {
        assigned.forEach((memberId, own) -> keepUpTo(minPerMember, own, previous.apply(memberId)));
        assigned.forEach((memberId, own) -> {
            if (extrasLeft > 0) {
                keepUpTo(minPerMember + 1, own, previous.apply(memberId));
                extrasLeft -= own.size() > minPerMember ? 1 : 0;
            }
        });
    }

    private void keepUpTo(int count, Set<Partition> own, Assignment previous) {
        previous.partitions().forEach((topicId, numbers) -> {
            for (int number : numbers) {
                Partition partition = new Partition(topicId, number);
                if (own.size() < count && vacancies.containsKey(partition)) {
                    take(partition, own);
                }
            }
        });
    }

    private void fill() {
        // Members take turns, so that the partitions of one topic are spread over them.
        for (int count = 0; count < minPerMember; count++) {
            for (Set<Partition> own : assigned.values()) {
                if (own.size() == count) {
                    take(firstVacancy(), own);
                }
            }
        }
        while (!vacancies.isEmpty()) {
            Partition partition = firstVacancy();
            Set<Partition> taker = assigned.values().stream()
                    .filter(own -> own.size() == minPerMember && !own.contains(partition))
                    .findFirst()
                    .orElseThrow();
            take(partition, taker);
        }
    }

    private Partition firstVacancy() {
        return vacancies.keySet().iterator().next();
    }

    private void take(Partition partition, Set<Partition> own) {
        if (own.add(partition)) {
            vacancies.computeIfPresent(partition, (same, count) -> count == 1 ? null : count - 1);
        }
    }
}
