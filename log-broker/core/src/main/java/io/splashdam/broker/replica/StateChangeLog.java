package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.follower.LogAdjustment;
import io.splashdam.broker.history.StateChange;
import io.splashdam.broker.history.StateChange.Kind;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import java.util.List;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the changes of this broker's replicas to its history and to the logger. Called under the lock of {@link Replication}. */
public final class StateChangeLog {
    private static final Logger log = LoggerFactory.getLogger(StateChangeLog.class);

    /** The logger makes a system call for each line, and thousands of partitions change when a broker fails. */
    private static final int MAX_LINES_PER_IMAGE = 100;

    private final ObjLongConsumer<List<StateChange>> history;

    /** @param history receives changes with the offset of the metadata */
    public StateChangeLog(ObjLongConsumer<List<StateChange>> history) {
        this.history = history;
    }

    void write(ClusterImage before, ClusterImage after) {
        List<StateChange> changes = ImageHistory.between(before, after);
        append(changes, after);
        List<StateChange> partitions = changes.stream()
                .filter(change -> change.kind() == Kind.PARTITION_CHANGED)
                .toList();
        partitions.stream()
                .limit(MAX_LINES_PER_IMAGE)
                .forEach(change -> log.info(
                        "{} {}",
                        EventLine.of("partition.changed").with("partition", change.subject()),
                        change.details()));
        if (partitions.size() > MAX_LINES_PER_IMAGE) {
            log.info(EventLine.of("partitions.changed")
                    .with("count", partitions.size())
                    .toString());
        }
    }

    /** Logs a finished truncation. It removes committed records only after an unclean leader election. */
    void write(LogAdjustment done, ClusterImage image) {
        Partition closed = done.partition();
        long lost = done.kind() == LogAdjustment.Kind.TRUNCATE ? closed.highWatermark() - closed.endOffset() : 0;
        boolean isCompacted = done.kind() == LogAdjustment.Kind.SET_ASIDE
                && closed.log().damage().isOutdated();
        String details =
                "leader.epoch=" + closed.leaderEpoch() + " from=" + closed.flushedEnd() + " to=" + closed.endOffset()
                        + " log.start=" + closed.startOffset() + (lost > 0 ? " lost.committed.offsets=" + lost : "")
                        + (isCompacted ? " reason=compacted" : "");
        EventLine line = EventLine.of("replica.truncated").with("partition", closed);
        if (lost > 0) {
            log.warn("{} {}", line, details);
        } else {
            log.info("{} {}", line, details);
        }
        append(
                List.of(new StateChange(
                        Kind.REPLICA_TRUNCATED,
                        closed.toString(),
                        PartitionMetadata.encode(closed.topicId()),
                        details)),
                image);
    }

    private void append(List<StateChange> changes, ClusterImage image) {
        history.accept(changes, Objects.requireNonNull(image.membership()).metadataOffset());
    }
}
