package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.RewindableSinkConnector.RewindableSink;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Removes the records from a target that a rollback has withdrawn, or that the log has lost
 * (docs/internals/design/files.md). Used once, by the thread of the connector's task.
 *
 * <p>The group gets the lower offsets first. After a crash, the target is then ahead of its group, and is rewound again.
 */
final class SinkRewind {
    private static final Logger log = EscapingLogger.of(SinkRewind.class);

    private final String name;
    private final RewindableSink sink;
    private final SinkProgress progress;
    private final LogClient logClient;

    SinkRewind(String name, RewindableSink sink, SinkProgress progress, LogClient logClient) {
        this.name = name;
        this.sink = sink;
        this.progress = progress;
        this.logClient = logClient;
    }

    /** @param skipped the withdrawn offsets of all partitions */
    void run(Map<TopicPartition, OffsetRanges> skipped) throws IOException {
        Map<TopicPartition, Long> lost = firstLost(skipped);
        Map<TopicPartition, Long> positions = new HashMap<>();
        sink.rewind(lost, skipped, lowered -> {
                    positions.putAll(lowered);
                    progress.setBack(lowered);
                })
                .ifPresent(place -> report(positions, !lost.isEmpty(), skipped, place));
    }

    private Map<TopicPartition, Long> firstLost(Map<TopicPartition, OffsetRanges> skipped) throws IOException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        sink.positions().orElse(Map.of()).forEach((partition, position) -> {
            if (skipped.containsKey(partition) && progress.isAhead(partition, position)) {
                offsets.put(partition, progress.confirmed(partition));
            }
        });
        return offsets;
    }

    private void report(
            Map<TopicPartition, Long> positions,
            boolean isAhead,
            Map<TopicPartition, OffsetRanges> skipped,
            String place) {
        if (isAhead) {
            log.warn(
                    "Connector {} writes again from the offsets {}, because its target is ahead of its group, as after a"
                            + " restore. It has moved the later records to {}, which is the only copy of those that the log has lost",
                    name,
                    positions,
                    place);
        } else {
            log.info(
                    "Connector {} writes again from the offsets {} after a rollback. It has moved the later"
                            + " records to {}",
                    name,
                    positions,
                    place);
        }
        positions.forEach((partition, position) -> {
            var expired = new OffsetRanges(skipped.getOrDefault(partition, OffsetRanges.NONE)
                    .gaps(position, logClient.beginningOffset(partition)));
            if (!expired.equals(OffsetRanges.NONE)) {
                log.warn(
                        "Connector {} cannot write the offsets {} of {} again, because they have expired; copy the"
                                + " records that you need from {}",
                        name,
                        expired,
                        partition,
                        place);
            }
        });
    }
}
