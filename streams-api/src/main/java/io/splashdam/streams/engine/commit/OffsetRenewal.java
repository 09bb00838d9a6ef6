package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides when a reader commits all its offsets, including those of quiet partitions: when it gets partitions, and then
 * often enough that no offset expires (ADR 129). Owned by the reader's thread.
 */
public final class OffsetRenewal {
    private final long intervalMs;
    private boolean hasNewPartitions;
    private long renewedMs;

    /** @param intervalMs {@link Long#MAX_VALUE} if the offsets do not expire */
    public OffsetRenewal(long intervalMs) {
        this.intervalMs = intervalMs;
    }

    public void onPartitionsAdded() {
        hasNewPartitions = true;
    }

    public boolean isDue(long nowMs) {
        return hasNewPartitions || Math.abs(nowMs - renewedMs) >= intervalMs;
    }

    /** Returns the offsets to commit now. Deleted topics are left out, because their offsets would fail the commit. */
    public Map<TopicPartition, Long> renew(Map<TopicPartition, Long> positions, LogClient logClient, long nowMs) {
        hasNewPartitions = false;
        renewedMs = nowMs;
        Map<String, Integer> counts = new HashMap<>();
        Map<TopicPartition, Long> existing = new HashMap<>(positions);
        existing.keySet()
                .removeIf(each -> each.partition() >= counts.computeIfAbsent(each.topic(), logClient::partitionCount));
        return existing;
    }
}
