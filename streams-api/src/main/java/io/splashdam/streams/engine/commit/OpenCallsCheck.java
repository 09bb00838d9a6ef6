package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.WaitingRecords.Summary;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.task.CallMarks;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the records are finished that waited for asynchronous calls at the first check. Later records do not
 * count, because on a live input some call may always be open. Also waits for {@link PostponedSteps}. Owned by the calling thread.
 */
public final class OpenCallsCheck {
    private final String group;
    private final LogClient logClient;
    private final long generations;
    private final Set<TopicPartition> open;
    private final Map<TopicPartition, Long> firstGenerations = new HashMap<>();

    public OpenCallsCheck(String group, Set<TopicPartition> inputs, ProcessorTopology topology, LogClient logClient) {
        this.group = group;
        this.logClient = logClient;
        this.generations = CallStore.generations(topology);
        boolean hasSteps =
                topology.hasTimers() || topology.subTopologies().stream().anyMatch(SubTopology::hasExpiry);
        this.open = new HashSet<>(CallStore.count(topology) == 0 && !hasSteps ? Set.of() : inputs);
    }

    /** Returns what the offsets of a group say about stored calls. Partitions without any have no entry. */
    public static Map<TopicPartition, Summary> stored(String group, LogClient logClient) {
        Map<TopicPartition, Summary> found = new HashMap<>();
        logClient.latestCommits(group).forEach((partition, commit) -> {
            Summary calls = CallMarks.of(CommitMetadata.decode(commit.metadata()));
            if (calls != null) {
                found.put(partition, calls);
            }
        });
        return found;
    }

    public boolean areFinished() {
        if (!open.isEmpty()) {
            var commits = logClient.latestCommits(group);
            open.removeIf(input -> {
                var commit = commits.get(input);
                CommitMetadata metadata = CommitMetadata.decode(commit == null ? "" : commit.metadata());
                return isFinished(input, CallMarks.of(metadata)) && !PostponedSteps.areLeft(metadata);
            });
        }
        return open.isEmpty();
    }

    private boolean isFinished(TopicPartition input, @Nullable Summary calls) {
        if (calls == null) {
            return true;
        }
        long passed = calls.generation() - firstGenerations.computeIfAbsent(input, any -> calls.generation());
        // Generations begin again after a commit without open calls.
        return passed < 0 || passed >= generations;
    }
}
