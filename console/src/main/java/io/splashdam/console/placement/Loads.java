package io.splashdam.console.placement;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The partitions that each broker stores, or those that it leads. Owned by the planning thread. */
final class Loads {
    private final Map<Integer, Set<Draft>> partitions = new HashMap<>();
    private final Map<Integer, Map<String, Integer>> topicCounts = new HashMap<>();
    private final Map<Integer, Long> bytes = new HashMap<>();

    void add(Draft draft, int broker) {
        of(broker).add(draft);
        account(draft, broker, 1);
    }

    void remove(Draft draft, int broker) {
        of(broker).remove(draft);
        account(draft, broker, -1);
    }

    /** Changes the draft too. */
    void move(Draft draft, int from, int to) {
        draft.replace(from, to);
        remove(draft, from);
        add(draft, to);
    }

    private void account(Draft draft, int broker, int sign) {
        topicCounts.computeIfAbsent(broker, id -> new HashMap<>()).merge(draft.topic(), sign, Integer::sum);
        bytes.merge(broker, sign * draft.original.sizeBytes(), Long::sum);
    }

    Set<Draft> of(int broker) {
        return partitions.computeIfAbsent(broker, id -> new LinkedHashSet<>());
    }

    int count(int broker) {
        return of(broker).size();
    }

    int countOfTopic(int broker, String topic) {
        return topicCounts.getOrDefault(broker, Map.of()).getOrDefault(topic, 0);
    }

    long bytes(int broker) {
        return bytes.getOrDefault(broker, 0L);
    }
}
