package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.metadata.Arrival;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.metrics.InputLags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the partitions of a sink as they were when it was opened, and the source that reads them. Owned by the thread of the
 * {@link SinkTask}.
 */
final class SinkInput {
    final LogClient logClient;
    final SinkTopics topics;
    final List<TopicPartition> partitions;
    final Map<String, String> topicIds;
    final RecordSource source;
    final CorrectionOrder corrections = new CorrectionOrder();

    /**
     * The ids by which the target knows the topics. They differ from those in the log after a move
     * (docs/internals/design/backups.md).
     */
    final Map<String, String> topicIdsInTarget;

    private final ConnectorTask task;
    private final PipelineRecords pipelineRecords;
    private final InputLags lags;
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final Map<TopicPartition, OffsetRanges> newResults = new HashMap<>();
    private Map<TopicPartition, OffsetRanges> skipped = Map.of();
    private boolean upserts;

    /** Is read when it is first needed. */
    private @Nullable Withdrawal withdrawal;

    SinkInput(
            ConnectorTask task,
            SinkTopics topics,
            LogClient logClient,
            PipelineRecords pipelineRecords,
            InputLags lags) {
        this.task = task;
        this.topics = topics;
        this.logClient = logClient;
        this.pipelineRecords = pipelineRecords;
        this.lags = lags;
        this.partitions = topics.partitions();
        topics.scheduleCheck();
        this.topicIds = topics.ids();
        pipelineRecords.create();
        this.topicIdsInTarget = Arrival.firstTopicIds(pipelineRecords.read(), topicIds);
        this.source = RecordSource.ofCommitted(logClient, this::missedUnlessSkipped);
    }

    SinkConnector.Context context(String group, Map<TopicPartition, Long> committed) {
        return new SinkConnector.Context(group, partitions, committed, topicIdsInTarget);
    }

    /** Reads and returns the offsets that rollbacks have withdrawn. Called once, before {@link #assign}. */
    Map<TopicPartition, OffsetRanges> skipWithdrawn(boolean needsCorrections) {
        upserts = needsCorrections;
        skipped = withdrawal().skipped(partitions, topicIds, upserts);
        return skipped;
    }

    /** Returns the offsets that were withdrawn when the sink was opened. */
    OffsetRanges skipped(TopicPartition partition) {
        return skipped.getOrDefault(partition, OffsetRanges.NONE);
    }

    /** Returns the {@link NewResults} of a partition. The first call for it reads the log. */
    OffsetRanges newResults(String group, TopicPartition partition) {
        String topicId = topicIds.getOrDefault(partition.topic(), "");
        return newResults.computeIfAbsent(
                partition,
                any -> NewResults.of(
                        pipelineRecords.read(group), group, partition.topic(), topicId, partition.partition()));
    }

    void assign(TopicPartition partition, long start) {
        if (upserts && partitions.size() > 1) {
            long end = withdrawal().end(topicIds.getOrDefault(partition.topic(), ""), partition.partition());
            if (start < end && end <= logClient.endOffset(partition)) {
                corrections.add(partition, end);
            }
        }
        corrections.onAssigned(partition, start);
        starts.put(partition, start);
        source.assign(partition, start);
        lags.advance(partition, start, InputLags.UNKNOWN_TIME);
    }

    /** Returns the offsets at which the partitions have been assigned. */
    Map<TopicPartition, Long> starts() {
        return Map.copyOf(starts);
    }

    /** Returns true if a rollback has withdrawn further offsets since the sink was opened. Reads from the log. */
    boolean hasNewRollback() {
        forgetWithdrawal();
        return !withdrawal().skipped(partitions, topicIds, upserts).equals(skipped);
    }

    boolean isStopping() {
        return !task.shouldRun();
    }

    void missedUnlessSkipped(TopicPartition partition, long from, long end) {
        skipped(partition).gaps(from, end).forEach(gap -> task.missed(partition.toString(), gap.from(), gap.end()));
    }

    Withdrawal withdrawal() {
        if (withdrawal == null) {
            withdrawal = new Withdrawal(pipelineRecords);
        }
        return withdrawal;
    }

    /** Lets the next {@link #withdrawal} read the log again, because a rollback can also happen while the sink runs. */
    void forgetWithdrawal() {
        withdrawal = null;
    }
}
