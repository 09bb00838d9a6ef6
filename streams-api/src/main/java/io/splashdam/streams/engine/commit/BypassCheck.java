package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Decides whether the owner of all tasks may begin to bypass the repartition topics
 * (docs/internals/design/exchange.md#one-instance-bypasses-its-topics). These topics must be drained. And no task may be ahead of
 * another one, because tasks that are connected in memory take each other's time at once. Thread-safe.
 */
public record BypassCheck(LogClient logClient, String applicationId, GroupLayout layout) {
    /** The entry in the metadata of each offset that has been committed during a bypass. */
    static final String ENTRY = CommitMetadata.OF_INPUT + "bypass";

    /** Returns true if these offsets of all tasks are those of a bypass, or if there are none. */
    public boolean continuesBypass(Map<TopicPartition, Long> committed) {
        return areAtEnds(layout.repartitions(), partition -> committed.getOrDefault(partition, 0L))
                && logClient.committedMetadata(applicationId, committed.keySet()).values().stream()
                        .allMatch(
                                text -> CommitMetadata.decode(text).emittedMs().containsKey(ENTRY));
    }

    /** Returns true if no input has anything behind the committed offsets, not even in an open transaction. */
    public boolean isCaughtUp(ToLongFunction<TopicPartition> committed) {
        return areAtEnds(layout.inputs(), committed);
    }

    private boolean areAtEnds(Set<TopicPartition> partitions, ToLongFunction<TopicPartition> offsets) {
        return logClient.logEndOffsets(partitions).entrySet().stream()
                .allMatch(end -> end.getValue() == 0 || end.getValue() == offsets.applyAsLong(end.getKey()));
    }
}
