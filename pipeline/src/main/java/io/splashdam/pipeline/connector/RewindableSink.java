package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Appends records, and can remove the latest ones from its target. It is rewound after a return to a savepoint and after
 * the restore of a backup, before its first write. Its connector {@linkplain SinkConnector#isRewindable says so}.
 */
public interface RewindableSink extends Sink {
    /**
     * Returns what {@link #skipping} has last stored in the target. The result is absent if this sink has not used the
     * target before.
     */
    Optional<Map<TopicPartition, OffsetRanges>> skipped() throws IOException;

    /**
     * Returns the positions that {@link #rewind} would change. The target may have to remove further records, such as
     * the earlier ones of the same file, or those of other partitions.
     */
    Map<TopicPartition, Long> positionsAfterRewind(Map<TopicPartition, Long> offsets) throws IOException;

    /**
     * Sets the records from these offsets on aside, and lowers the {@link #positions}. After a crash, the positions are
     * either the old ones, or all of these records have been set aside.
     *
     * @return where the records are now, for people; absent if the target had none of them
     */
    Optional<String> rewind(Map<TopicPartition, Long> offsets) throws IOException;
}
