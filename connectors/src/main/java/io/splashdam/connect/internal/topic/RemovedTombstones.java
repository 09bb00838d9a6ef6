package io.splashdam.connect.internal.topic;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.SourceBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Reports a gap in a compacted origin as a loss if it is old enough to be a removed tombstone (docs/internals/design/retention.md). The
 * timestamps may be those of old events, so the source also records up to which time it has copied everything. Owned by the thread of the
 * connector's task.
 */
public final class RemovedTombstones {
    /** The source partition for that time. No topic has such a name. */
    public static final String KEY = "#copied";

    private static final long INTERVAL_MS = 600_000;

    private final LogClient logClient;
    private final String topic;
    private final boolean isCompacted;

    /** The next offsets of the partitions whose gap has yet to be found. */
    private final Map<TopicPartition, Long> suspects = new HashMap<>();

    /** The ends that the partitions had at {@link #endsMs}, until they are reached. */
    private final Map<TopicPartition, Long> ends = new HashMap<>();

    private final Map<TopicPartition, Long> positions;
    private long endsMs;
    private boolean isRecorded;

    /** @param starts the offsets at which the partitions continue */
    RemovedTombstones(
            LogClient logClient,
            String topic,
            Map<String, String> committed,
            Map<TopicPartition, Long> starts,
            long nowMs) {
        this.logClient = logClient;
        this.topic = topic;
        this.positions = new HashMap<>(starts);
        long keptMs = logClient.tombstoneRetentionMs(topic, nowMs);
        this.isCompacted = keptMs < nowMs;
        this.endsMs = nowMs;
        if (isCompacted && !committed.isEmpty()) {
            if (nowMs - Long.parseLong(committed.getOrDefault(KEY, "0")) > keptMs) {
                logClient
                        .findTombstoneGap(topic, starts, nowMs)
                        .ifPresent(each -> suspects.put(each, starts.get(each)));
            }
            noteEnds(nowMs);
        }
    }

    private void noteEnds(long nowMs) {
        logClient.partitionsOf(topic).forEach(each -> ends.put(each, logClient.endOffset(each)));
        endsMs = nowMs;
        isRecorded = false;
    }

    void onBatch(SourceBatch batch, SourceOutput output) {
        TopicPartition partition = batch.partition();
        positions.put(partition, batch.nextOffset());
        for (int row = 0; row <= batch.count() && suspects.get(partition) instanceof Long next; row++) {
            long offset = row < batch.count() ? batch.offset(row) : batch.nextOffset();
            if (offset > next) {
                output.missed(partition.toString(), next, offset);
                suspects.remove(partition);
            } else if (row < batch.count()) {
                suspects.put(partition, offset + 1);
            }
        }
    }

    void afterPoll(long nowMs, SourceOutput output) {
        if (!isCompacted) {
            return;
        }
        if (isRecorded && nowMs - endsMs >= INTERVAL_MS) {
            noteEnds(nowMs);
        }
        ends.entrySet().removeIf(end -> positions.getOrDefault(end.getKey(), 0L) >= end.getValue());
        if (!isRecorded && ends.isEmpty()) {
            output.setOffset(KEY, Long.toString(endsMs));
            isRecorded = true;
        }
    }
}
