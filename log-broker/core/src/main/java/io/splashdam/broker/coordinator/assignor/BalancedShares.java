package io.splashdam.broker.coordinator.assignor;

import static io.splashdam.broker.coordinator.assignor.GroupSpec.known;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Assigns partitions to members that subscribe to different topics. First, each free partition goes to the subscriber
 * with the fewest partitions. Then partitions move from the subscriber with the most partitions to the one with the
 * fewest, topic by topic, as long as this makes the assignment more even.
 *
 * <p>Each instance is used for one assignment only.
 */
final class BalancedShares {
    /**
     * The maximum number of passes over all topics. Each move makes the assignment more even, so the algorithm always
     * ends; the limit bounds its duration for a very large number of topics.
     */
    private static final int MAX_ROUNDS = 16;

    private static final int NO_MEMBER = -1;

    private final GroupSpec group;
    private final List<String> memberIds;
    private final int[] sizes;
    private final Map<UUID, List<Integer>> subscribers = new HashMap<>();
    private final Map<UUID, int[]> owners = new HashMap<>();

    BalancedShares(GroupSpec group) {
        this.group = group;
        memberIds = new ArrayList<>(group.members().keySet());
        sizes = new int[memberIds.size()];
    }

    Map<String, Assignment> assign() {
        group.partitionCounts().forEach((topicId, count) -> {
            int[] unassigned = new int[count];
            Arrays.fill(unassigned, NO_MEMBER);
            owners.put(topicId, unassigned);
            subscribers.put(topicId, new ArrayList<>());
        });
        for (int member = 0; member < memberIds.size(); member++) {
            keep(member);
        }
        List<UUID> topics = byPartitionsPerSubscriber();
        topics.forEach(this::assignFree);
        balance(topics);
        return result();
    }

    private void keep(int member) {
        GroupSpec.MemberSpec spec = known(group.members(), memberIds.get(member));
        for (UUID topicId : spec.topics()) {
            known(subscribers, topicId).add(member);
            int[] owner = known(owners, topicId);
            for (int partition : spec.current().of(topicId)) {
                if (partition < owner.length && owner[partition] == NO_MEMBER) {
                    owner[partition] = member;
                    sizes[member]++;
                }
            }
        }
    }

    /** Returns the topics with the most partitions per subscriber first, because they leave the least choice. */
    private List<UUID> byPartitionsPerSubscriber() {
        List<UUID> topics = new ArrayList<>(subscribers.keySet());
        topics.removeIf(topicId -> known(subscribers, topicId).isEmpty());
        Comparator<UUID> byLoad = Comparator.comparingDouble(topicId -> -(double) known(owners, topicId).length
                / known(subscribers, topicId).size());
        topics.sort(
                byLoad.thenComparingInt(topicId -> known(subscribers, topicId).size())
                        .thenComparing(Comparator.naturalOrder()));
        return topics;
    }

    private void assignFree(UUID topicId) {
        int[] owner = known(owners, topicId);
        for (int partition = 0; partition < owner.length; partition++) {
            if (owner[partition] == NO_MEMBER) {
                give(topicId, partition, leastLoaded(topicId));
            }
        }
    }

    private void give(UUID topicId, int partition, int member) {
        int[] owner = known(owners, topicId);
        if (owner[partition] != NO_MEMBER) {
            sizes[owner[partition]]--;
        }
        owner[partition] = member;
        sizes[member]++;
    }

    private int leastLoaded(UUID topicId) {
        int least = NO_MEMBER;
        for (int member : known(subscribers, topicId)) {
            if (least == NO_MEMBER || sizes[member] < sizes[least]) {
                least = member;
            }
        }
        return least;
    }

    private void balance(List<UUID> topics) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            boolean isMoved = false;
            for (UUID topicId : topics) {
                isMoved |= balance(topicId);
            }
            if (!isMoved) {
                return;
            }
        }
    }

    private boolean balance(UUID topicId) {
        int[] owner = known(owners, topicId);
        boolean isMoved = false;
        while (true) {
            int moved = NO_MEMBER;
            for (int partition = owner.length - 1; partition >= 0; partition--) {
                if (moved == NO_MEMBER || sizes[owner[partition]] > sizes[owner[moved]]) {
                    moved = partition;
                }
            }
            int receiver = leastLoaded(topicId);
            if (moved == NO_MEMBER || sizes[owner[moved]] - sizes[receiver] <= 1) {
                return isMoved;
            }
            give(topicId, moved, receiver);
            isMoved = true;
        }
    }

    private Map<String, Assignment> result() {
        List<SortedMap<UUID, TreeSet<Integer>>> shares = new ArrayList<>();
        memberIds.forEach(memberId -> shares.add(new TreeMap<>()));
        owners.forEach((topicId, owner) -> {
            for (int partition = 0; partition < owner.length; partition++) {
                if (owner[partition] != NO_MEMBER) {
                    shares.get(owner[partition])
                            .computeIfAbsent(topicId, id -> new TreeSet<>())
                            .add(partition);
                }
            }
        });
        Map<String, Assignment> result = new HashMap<>();
        for (int member = 0; member < memberIds.size(); member++) {
            result.put(memberIds.get(member), Assignment.of(shares.get(member)));
        }
        return result;
    }
}
