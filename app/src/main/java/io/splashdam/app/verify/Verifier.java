package io.splashdam.app.verify;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.Polling;
import io.splashdam.shell.Progress;
import io.splashdam.shell.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Runs the rounds and passes of {@link PartitionCheck} for all selected partitions. */
final class Verifier {
    /** Bounds the memory: a step holds up to 1 MiB of each replica. */
    private static final int PARTITIONS_PER_STEP = 16;

    /** Bounds the memory for records that only some replicas of compacted partitions have, at about 80 bytes each. */
    private static final int MAX_HELD_RECORDS = 500_000;

    /** A follower learns the high watermark with its next fetch, which can take this long. */
    private static final long PASS_PAUSE_MS = 500;

    /** Together, the passes outlast the election after a broker has failed. */
    private static final int MAX_PASSES = 20;

    private final ClusterReader cluster;
    private final BrokerRequests requests;
    private final Polling polling;
    private final Supplier<Collection<String>> topics;
    private final long startTimestamp;
    private final Map<TopicIdPartition, PartitionCheck> checks = new LinkedHashMap<>();
    private final Map<Integer, ReplicaReader> readers = new HashMap<>();
    private Map<Integer, Node> brokers = Map.of();

    /** @param startTimestamp milliseconds since 1970, or the value of ListOffsets for the earliest offset */
    Verifier(
            ClusterReader cluster,
            BrokerRequests requests,
            Polling polling,
            Supplier<Collection<String>> topics,
            long startTimestamp) {
        this.cluster = cluster;
        this.requests = requests;
        this.polling = polling;
        this.topics = topics;
        this.startTimestamp = startTimestamp;
    }

    /** Verifies the records that were committed since the last round. Ends early if the command is stopped. */
    Verdict round(Progress progress) {
        checks.values().forEach(PartitionCheck::beginRound);
        int passes = 0;
        do {
            pass(progress);
        } while (!checks.values().stream().allMatch(PartitionCheck::isFinished)
                && ++passes < MAX_PASSES
                && polling.pause(PASS_PAUSE_MS));
        return Verdict.of(checks.values());
    }

    private void pass(Progress progress) {
        polling.run(this::refresh);
        Deque<PartitionCheck> queue = new ArrayDeque<>(checks.values());
        queue.removeIf(PartitionCheck::isFinished);
        seek(queue);
        queue.removeIf(check -> !check.canContinue());
        while (!queue.isEmpty() && !polling.isStopped()) {
            List<PartitionCheck> step = new ArrayList<>();
            while (!queue.isEmpty() && step.size() < PARTITIONS_PER_STEP) {
                step.add(queue.remove());
            }
            compare(step);
            limitHeldRecords(step);
            step.stream().filter(PartitionCheck::canContinue).forEach(queue::add);
            progress.print(this::progressLine);
        }
    }

    private void limitHeldRecords(List<PartitionCheck> step) {
        if (step.stream().anyMatch(check -> check.heldRecords() > 0)
                && checks.values().stream()
                                .mapToLong(PartitionCheck::heldRecords)
                                .sum()
                        > MAX_HELD_RECORDS) {
            Collections.max(checks.values(), Comparator.comparingInt(PartitionCheck::heldRecords))
                    .dropHeldRecords();
        }
    }

    private void refresh() {
        Collection<String> names = topics.get();
        brokers = cluster.brokers();
        readers.clear();
        Map<String, Config> configs = cluster.configs(names);
        Set<TopicIdPartition> existing = new HashSet<>();
        for (TopicDescription topic : cluster.describe(configs.keySet())) {
            boolean isCompacted = Objects.requireNonNull(configs.get(topic.name()))
                    .get("cleanup.policy")
                    .value()
                    .contains("compact");
            for (TopicPartitionInfo partition : topic.partitions()) {
                PartitionState state = PartitionState.of(topic.name(), partition);
                var id = new TopicIdPartition(topic.topicId(), state.id());
                existing.add(id);
                checks.computeIfAbsent(id, key -> new PartitionCheck(topic.topicId(), state))
                        .beginPass(state, isCompacted);
            }
        }
        checks.keySet().retainAll(existing);
    }

    private void seek(Collection<PartitionCheck> open) {
        Map<Integer, List<PartitionCheck>> byBroker = new HashMap<>();
        open.forEach(check -> check.state()
                .replicas()
                .forEach(id ->
                        byBroker.computeIfAbsent(id, key -> new ArrayList<>()).add(check)));
        byBroker.forEach((id, hosted) -> {
            reader(id).seek(hosted, ListOffsetsRequest.EARLIEST_TIMESTAMP);
            if (startTimestamp >= 0) {
                reader(id)
                        .seek(
                                hosted.stream()
                                        .filter(check -> check.state().leader() == id)
                                        .toList(),
                                startTimestamp);
            }
        });
    }

    private void compare(List<PartitionCheck> step) {
        Map<PartitionCheck, Long> offsets = new HashMap<>();
        Map<Integer, Map<PartitionCheck, Long>> byBroker = new HashMap<>();
        for (PartitionCheck check : step) {
            long offset = check.fetchOffset();
            offsets.put(check, offset);
            check.brokersToRead()
                    .forEach(id -> byBroker.computeIfAbsent(id, key -> new LinkedHashMap<>())
                            .put(check, offset));
        }
        Map<PartitionCheck, Map<Integer, Window>> windows = new HashMap<>();
        byBroker.forEach((id, wanted) -> reader(id)
                .fetch(wanted)
                .forEach((check, window) ->
                        windows.computeIfAbsent(check, key -> new HashMap<>()).put(id, window)));
        offsets.forEach((check, offset) ->
                check.onWindows(offset, windows.getOrDefault(check, Map.of()), check.equals(step.get(0))));
    }

    private ReplicaReader reader(int id) {
        return readers.computeIfAbsent(id, key -> new ReplicaReader(requests, id, brokers.get(id)));
    }

    private String progressLine() {
        return checks.values().stream().filter(PartitionCheck::isFinished).count() + " of "
                + Words.count(checks.size(), "partition") + " finished, "
                + Words.count(
                        checks.values().stream()
                                .mapToLong(PartitionCheck::checkedOffsets)
                                .sum(),
                        "offset") + " checked";
    }
}
