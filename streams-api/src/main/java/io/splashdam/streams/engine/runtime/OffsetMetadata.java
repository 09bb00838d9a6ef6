package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.task.CommitMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Keeps the times of tasks across restarts, in the metadata of committed offsets.
 *
 * <p>Owned by the stream thread.
 */
final class OffsetMetadata {
    private final String applicationId;
    private final LogClient logClient;
    private final Map<TopicPartition, InputQueue> queues;
    private final DownstreamTimes downstreamTimes;
    private final TopicStamps stamps;

    /** The partitions whose offsets are committed with metadata. */
    private final Set<TopicPartition> resumed = new HashSet<>();

    OffsetMetadata(String applicationId, LogClient logClient, TaskWiring wiring) {
        this.applicationId = applicationId;
        this.logClient = logClient;
        this.queues = wiring.queues();
        this.downstreamTimes = wiring.downstreamTimes();
        this.stamps = new TopicStamps(logClient);
    }

    /** Passes the metadata of committed offsets to the tasks that have not received theirs yet. */
    void resume() {
        Set<TopicPartition> added = new HashSet<>(queues.keySet());
        added.removeAll(resumed);
        logClient.committedMetadata(applicationId, added).forEach((partition, metadata) -> {
            Objects.requireNonNull(queues.get(partition))
                    .resume(downstreamTimes.resume(CommitMetadata.decode(metadata)));
            resumed.add(partition);
            stamps.remember(partition.topic());
        });
    }

    /** Returns the metadata for these offsets. Empty if the log keeps none. */
    Map<TopicPartition, String> of(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, String> metadata = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            InputQueue queue = resumed.contains(partition) ? queues.get(partition) : null;
            if (queue != null) {
                CommitMetadata times = downstreamTimes.addTimes(partition, queue.commitMetadata());
                metadata.put(partition, stamps.add(partition, offset, times).encode());
            }
        });
        return metadata;
    }

    /** Called when no task reads these partitions any longer. */
    void remove(List<TopicPartition> partitions) {
        partitions.forEach(resumed::remove);
    }
}
