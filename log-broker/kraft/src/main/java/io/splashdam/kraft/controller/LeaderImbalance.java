package io.splashdam.kraft.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Selects the partitions for an automatic election of preferred leaders. Pure, and not thread-safe. */
final class LeaderImbalance {
    private final Map<Integer, Tally> brokers = new TreeMap<>();

    /** The partitions that prefer one broker. */
    private static final class Tally {
        private final List<TopicPartition> electable = new ArrayList<>();
        private long total;
        private long ledByOthers;
    }

    void add(TopicPartition partition, int preferred, int leader, boolean isPreferredInSync) {
        Tally tally = brokers.computeIfAbsent(preferred, id -> new Tally());
        tally.total++;
        if (leader != preferred) {
            tally.ledByOthers++;
            if (isPreferredInSync) {
                tally.electable.add(partition);
            }
        }
    }

    /** Returns the partitions of the brokers that do not lead more than this percentage of those that prefer them. */
    List<TopicPartition> above(int percentage) {
        return brokers.values().stream()
                .filter(tally -> 100 * tally.ledByOthers > percentage * tally.total)
                .flatMap(tally -> tally.electable.stream())
                .toList();
    }
}
