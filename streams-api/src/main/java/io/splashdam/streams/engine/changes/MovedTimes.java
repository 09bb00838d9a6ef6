package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.order.Lineage;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Moves the times of operators to other offsets, when a changed topology has put their stores behind other repartitionings.
 * Closed windows would otherwise open again, and final results be repeated. Used once, while no instance runs.
 */
final class MovedTimes {
    private final LogClient logClient;
    private final String applicationId;
    private final Map<TopicPartition, Long> offsets;
    private final Map<TopicPartition, String> committed;

    /** The entries of all offsets, named as if inputs carried them for a task; see {@link DownstreamTimes}. */
    private final Map<String, Long> found = new HashMap<>();

    private final Map<TopicPartition, CommitMetadata> changed = new HashMap<>();

    /** Reads the committed offsets of an application. */
    MovedTimes(LogClient logClient, String applicationId) {
        this.logClient = logClient;
        this.applicationId = applicationId;
        this.offsets = logClient.committedOffsets(applicationId);
        this.committed = logClient.committedMetadata(applicationId, offsets.keySet());
        committed.forEach((partition, text) -> CommitMetadata.decode(text)
                .emittedMs()
                .forEach((name, timeMs) -> found.merge(carriedName(partition.partition(), name), timeMs, Math::max)));
    }

    private static String carriedName(int partition, String name) {
        if (name.startsWith(DownstreamTimes.PREFIX)) {
            return name;
        }
        return DownstreamTimes.PREFIX
                + partition
                + (name.startsWith(OperatorTimes.PREFIX) ? name : OperatorTimes.entry(name + OperatorTimes.EMITTED));
    }

    /** Moves the times of a store to the offsets of a topic that its tasks read from the log. */
    void moveTo(String store, String topic, boolean isRepartition) {
        for (int number = logClient.partitionCount(topic) - 1; number >= 0; number--) {
            TopicPartition partition = new TopicPartition(topic, number);
            CommitMetadata before = metadata(partition);
            // The topic may have been unused since a run with the same lineage, in which the store held other records.
            if (isRepartition && Lineage.of(before) != Lineage.NONE) {
                changed.put(partition, Lineage.outdated(before));
            }
            // A missing offset of an input must be left to auto.offset.reset.
            if (isRepartition || offsets.containsKey(partition)) {
                add(partition, "", times(store, number));
            }
        }
    }

    /** Moves the times of a store behind a repartitioning in memory to the inputs before it. */
    void moveBehind(String store, Set<String> inputs, int tasks) {
        List<TopicPartition> carriers = offsets.keySet().stream()
                .filter(partition -> inputs.contains(partition.topic()))
                .sorted(Comparator.comparing(TopicPartition::toString))
                .toList();
        for (int number = 0; number < tasks && !carriers.isEmpty(); number++) {
            add(carriers.get(number % carriers.size()), DownstreamTimes.PREFIX + number, times(store, number));
        }
    }

    private Map<String, Long> times(String store, int partition) {
        String owner = DownstreamTimes.PREFIX + partition;
        Map<String, Long> times = new HashMap<>();
        for (String entry : OperatorTimes.entries(store)) {
            times.computeIfAbsent(entry, any -> found.get(owner + entry));
        }
        return times;
    }

    private void add(TopicPartition partition, String owner, Map<String, Long> times) {
        // An offset without metadata was set by a tool, which resets the times.
        if (times.isEmpty() || "".equals(committed.get(partition))) {
            return;
        }
        CommitMetadata metadata = metadata(partition);
        Map<String, Long> entries = new TreeMap<>(metadata.emittedMs());
        times.forEach((entry, timeMs) -> entries.merge(owner + entry, timeMs, Math::max));
        changed.put(partition, metadata.withEntries(entries));
    }

    private CommitMetadata metadata(TopicPartition partition) {
        return changed.getOrDefault(partition, CommitMetadata.decode(committed.getOrDefault(partition, "")));
    }

    /** Commits the offsets that have got times. Their positions stay as they are. */
    void commit() {
        if (changed.isEmpty()) {
            return;
        }
        Map<TopicPartition, Long> positions = new HashMap<>();
        Map<TopicPartition, String> texts = new HashMap<>();
        changed.forEach((partition, metadata) -> {
            positions.put(partition, offsets.getOrDefault(partition, 0L));
            texts.put(partition, metadata.encode());
        });
        try (OutputTransaction writer =
                logClient.transaction(applicationId, "times", ProcessingGuarantee.AT_LEAST_ONCE)) {
            writer.offsets(positions);
            writer.offsetMetadata(texts);
            writer.commit();
        }
    }
}
