package io.splashdam.streams.engine.restore;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.HoldGraph;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Finds in the commits of an application which windows a store can have had, when its changelog no longer says so
 * (docs/internals/design/retention.md). It keeps no state.
 */
record LatestWindows(ProcessorTopology topology, TaskPlan plan, LogClient logClient, String applicationId) {
    /** Returns a time that no window of a task's store exceeds. It is absent if unknown, and if more than further records can need the windows. */
    OptionalLong timeMs(StoreSpec store, int task) {
        return topology.subTopologies().stream()
                .filter(each ->
                        each.stores().stream().anyMatch(own -> own.name().equals(store.name())))
                .findFirst()
                .map(subTopology -> timeMs(subTopology, store, task))
                .orElse(OptionalLong.empty());
    }

    private OptionalLong timeMs(SubTopology subTopology, StoreSpec store, int task) {
        List<ProcessorNode> users = HoldGraph.usersOf(subTopology, store).toList();
        if (topology.storeSerdes(store.name()).release() != StoreSerdes.Release.AT_ONCE
                || !users.stream().allMatch(LatestWindows::readsOnlyForRecords)) {
            return OptionalLong.empty();
        }
        // This waits for the offsets of a transaction whose changes the changelog already has.
        var _ = logClient.committedOffsets(applicationId);
        Map<TopicPartition, CommitMetadata> commits = Commit.decode(logClient.latestCommits(applicationId));
        Map<String, Long> ofTask = DownstreamTimes.ofOperators(commits).getOrDefault(task, Map.of());
        Stream<Long> timesMs = plan.order().watermarkBoundMs(subTopology.id()) >= 0
                // Records can be far ahead of the watermark of their operator.
                ? commits.values().stream().map(CommitMetadata::partitionTimeMs)
                : users.stream()
                        .flatMap(user -> user.stores().stream())
                        .map(topology::storedName)
                        .flatMap(name -> Stream.concat(
                                OperatorTimes.reachedEntries(name), OperatorTimes.postponedEntries(name).stream()))
                        .map(ofTask::get)
                        .filter(Objects::nonNull);
        // A sliding window begins a millisecond after its record.
        return timesMs.filter(timeMs -> timeMs >= 0)
                .mapToLong(timeMs -> timeMs + 1)
                .max();
    }

    private static boolean readsOnlyForRecords(ProcessorNode user) {
        OperatorKind kind = user.operator().kind();
        return kind == OperatorKind.COUNT || kind == OperatorKind.AGGREGATE || kind == OperatorKind.STREAM_JOIN;
    }
}
