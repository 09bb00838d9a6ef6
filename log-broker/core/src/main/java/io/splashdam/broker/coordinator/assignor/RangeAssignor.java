package io.splashdam.broker.coordinator.assignor;

import static io.splashdam.broker.coordinator.assignor.GroupSpec.known;

import io.splashdam.broker.coordinator.assignor.GroupSpec.MemberSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The {@code range} assignor. Each member gets a range of consecutive partitions of each topic. Members that subscribe
 * to the same topics get the same partition numbers of each topic, which allows them to join the topics.
 *
 * <p>Static members come first, ordered by instance id, then the other members, ordered by member id. If the partitions
 * cannot be divided evenly, the first members get one partition more. Previous assignments are ignored.
 */
final class RangeAssignor implements PartitionAssignor {
    @Override
    public String name() {
        return "range";
    }

    @Override
    public Map<String, Assignment> assign(GroupSpec group) {
        Map<String, SortedMap<UUID, List<Integer>>> assigned = new HashMap<>();
        List<String> order = inOrder(group);
        order.forEach(memberId -> assigned.put(memberId, new TreeMap<>()));
        group.partitionCounts().forEach((topicId, count) -> {
            List<String> readers = order.stream()
                    .filter(memberId -> member(group, memberId).topics().contains(topicId))
                    .collect(Collectors.toList());
            divide(topicId, count, readers, assigned);
        });
        Map<String, Assignment> result = new HashMap<>();
        assigned.forEach((memberId, partitions) -> result.put(memberId, Assignment.of(partitions)));
        return result;
    }

    private static void divide(
            UUID topicId, int count, List<String> readers, Map<String, SortedMap<UUID, List<Integer>>> assigned) {
        int from = 0;
        for (int i = 0; i < readers.size(); i++) {
            int to = from + count / readers.size() + (i < count % readers.size() ? 1 : 0);
            known(assigned, readers.get(i))
                    .put(topicId, IntStream.range(from, to).boxed().collect(Collectors.toList()));
            from = to;
        }
    }

    private static List<String> inOrder(GroupSpec group) {
        List<String> order = new ArrayList<>(group.members().keySet());
        Comparator<String> byInstance = Comparator.comparing(
                memberId -> member(group, memberId).instanceId(), Comparator.nullsLast(Comparator.naturalOrder()));
        order.sort(byInstance.thenComparing(Comparator.naturalOrder()));
        return order;
    }

    private static MemberSpec member(GroupSpec group, String memberId) {
        return known(group.members(), memberId);
    }
}
