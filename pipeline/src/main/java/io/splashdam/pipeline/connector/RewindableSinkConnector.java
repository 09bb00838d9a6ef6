package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Describes a target that appends records, and can remove the latest ones after a rollback or the restore of a
 * backup. Immutable.
 */
public interface RewindableSinkConnector extends SinkConnector {
    @Override
    RewindableSink open(Context context) throws IOException;

    /** Writes to such a target, and stores its {@link #positions}. Used by one thread only. */
    interface RewindableSink extends Sink {
        /**
         * Sets the wrong records aside with all later ones, and lowers the {@link #positions}. Called once, before the first write.
         * After a crash, the positions are either the old ones, or all of these records have been set aside.
         *
         * @param lost the first offset that the log has lost, for the partitions in which the target is ahead of the log
         * @param withdrawn the offsets of each partition that rollbacks have withdrawn. {@link #write} does not get their
         *     records. The sink stores these offsets. Its records are wrong from the first offset at which they differ from the stored ones
         * @param beforeChange must be called with the lowered positions before the target is changed
         * @return where the records are now, for people; absent if the target had none of them
         */
        Optional<String> rewind(
                Map<TopicPartition, Long> lost,
                Map<TopicPartition, OffsetRanges> withdrawn,
                Consumer<Map<TopicPartition, Long>> beforeChange)
                throws IOException;
    }
}
