package io.splashdam.kraft.storage;

import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.LogRemoval.Reason;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Looks for deletions of topics and moves of replicas in the segments of the metadata log. They are only read if a
 * broker finds a log at its start that it does not host. Used by the thread that recovers the logs.
 */
public final class RecordedRemovals implements LogRemoval.Reasons {
    private final Path directory;
    private final long committedOffset;
    private final Set<Uuid> deleted = new HashSet<>();
    private final Set<Map.Entry<Uuid, Integer>> moved = new HashSet<>();
    private boolean isRead;

    /** Creates the object for the records up to and including an offset. */
    public RecordedRemovals(Path directory, long committedOffset) {
        this.directory = directory;
        this.committedOffset = committedOffset;
    }

    @Override
    public @Nullable Reason of(UUID topicId, int partition) throws IOException {
        if (!isRead) {
            isRead = true;
            try {
                new StoredRecords(directory, this::add).readSegments(committedOffset);
            } catch (NoSuchFileException deletedMeanwhile) {
                // Logs are set aside if their records were not read.
            }
        }
        var id = new Uuid(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits());
        if (deleted.contains(id)) {
            return Reason.TOPIC_DELETED;
        }
        return moved.contains(Map.entry(id, partition)) ? Reason.REPLICA_MOVED : null;
    }

    private void add(ApiMessage record) {
        if (record instanceof RemoveTopicRecord removal) {
            deleted.add(removal.topicId());
        } else if (record instanceof PartitionChangeRecord change && change.replicas() != null) {
            moved.add(Map.entry(change.topicId(), change.partitionId()));
        }
    }
}
