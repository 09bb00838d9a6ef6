package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides when a reader commits all its offsets, including those of quiet partitions: when it gets partitions, and then
 * often enough that no offset expires (docs/internals/design/retention.md). Owned by the reader's thread.
 */
public final class OffsetRenewal {
    private final LogClient logClient;
    private final long intervalMs;
    private boolean isDue;
    private long lastMs;

    /** @param intervalMs {@link Long#MAX_VALUE} if the offsets do not expire */
    public OffsetRenewal(LogClient logClient, long intervalMs) {
        this.logClient = logClient;
        this.intervalMs = intervalMs;
    }

    public void onPartitionsChanged() {
        isDue = true;
    }

    /** Skips a renewal during an outage, because the reader could not be closed while its commit waits. */
    public boolean isDue(long nowMs) {
        lastMs = lastMs == 0 ? nowMs : lastMs;
        if (!isDue && Math.abs(nowMs - lastMs) >= intervalMs) {
            lastMs = nowMs;
            isDue = logClient.isReachable();
        }
        return isDue;
    }

    /** Returns the offsets to commit now. Deleted topics are left out, because their offsets would fail the commit. */
    public Map<TopicPartition, Long> renew(Map<TopicPartition, Long> positions, long nowMs) {
        isDue = false;
        lastMs = nowMs;
        Map<String, Integer> counts = new HashMap<>();
        Map<TopicPartition, Long> existing = new HashMap<>(positions);
        existing.keySet()
                .removeIf(each -> each.partition() >= counts.computeIfAbsent(each.topic(), logClient::partitionCount));
        return existing;
    }
}
