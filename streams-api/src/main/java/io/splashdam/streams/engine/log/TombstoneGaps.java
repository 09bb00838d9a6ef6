package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Looks for the gaps that the log cleaner leaves where it removes tombstones (docs/internals/design/retention.md). */
public record TombstoneGaps(LogClient logClient, long nowMs) {
    /** A timestamp can be ahead of the time of its writing by this much. It is the default of {@code message.timestamp.after.max.ms}. */
    public static final long CLOCK_SKEW_MS = 3_600_000;

    /** Returns the time after which a topic with these settings can lose unread tombstones, or {@link Long#MAX_VALUE}. */
    public static long keptMs(Map<String, String> settings, long nowMs) {
        boolean isCleaned = settings.getOrDefault("cleanup.policy", "").contains("compact")
                && Long.parseLong(settings.getOrDefault("min.compaction.lag.ms", "0")) < nowMs;
        return isCleaned ? Long.parseLong(settings.getOrDefault("delete.retention.ms", "86400000")) : Long.MAX_VALUE;
    }

    /** Returns a partition with a gap in those unread offsets that may have been written before {@code delete.retention.ms}. */
    public Optional<TopicPartition> find(String topic, Map<TopicPartition, Long> offsets, long skewMs) {
        long keptMs = keptMs(logClient.topicSettings(topic), nowMs);
        return offsets.entrySet().stream()
                .filter(at -> at.getKey().topic().equals(topic) && at.getValue() > 0 && keptMs < nowMs)
                .filter(at -> hasGap(at.getKey(), at.getValue(), endOfOld(at.getKey(), nowMs - keptMs + skewMs)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns an offset from which all records have been written after a time. A timestamp in the future says nothing about that. */
    private long endOfOld(TopicPartition partition, long timeMs) {
        long recent = logClient.offsetForTime(partition, timeMs);
        return recent < logClient.offsetForTime(partition, nowMs + CLOCK_SKEW_MS)
                ? recent
                : logClient.endOffset(partition);
    }

    private boolean hasGap(TopicPartition partition, long from, long end) {
        if (from >= end) {
            return false;
        }
        try (ChangelogReader reader = logClient.sample(partition.topic(), partition.partition())) {
            var next = new AtomicLong(from);
            while (next.get() < Math.min(end, reader.endOffset())) {
                long reached = reader.read(
                        next.get(), end, (timeMs, key, keyAt, keyLength, value, at, length) -> next.incrementAndGet());
                if (reached != next.get()) {
                    return true;
                }
            }
            return false;
        }
    }
}
