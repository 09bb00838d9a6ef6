package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.Replacement;
import java.util.List;
import java.util.Map;

/**
 * Stands for a sink that has to replace its target when the results of a recalculation are complete. Thread-safe.
 *
 * <pre>
 *   the sink waits ─ release ─► it writes its topics from their beginning ─► it publishes them ─► it continues
 * </pre>
 */
public interface PendingReplacement {
    Replacement.Request request();

    /** Returns where the partitions began before the results were written. Partitions that lose no rows are missing. Reads from the log. */
    Map<TopicPartition, Long> firstOffsets(List<TopicPartition> partitions, Map<String, String> topicIds);

    /** Returns true if the results are complete. */
    boolean isReleased();

    /** Returns true if this or another process has replaced the target. Reads from the log. */
    boolean isDone();

    /** Records that the target has been replaced. */
    void finish();
}
