package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Looks for the gaps that the log cleaner leaves where it removes tombstones (docs/internals/design/retention.md). */
public record TombstoneGaps(LogClient logClient, long nowMs) {
    /** Applies if a topic does not report its {@code message.timestamp.after.max.ms}. */
    private static final String DEFAULT_AHEAD_MS = "3600000";

    /** Limits the time and the heap that {@link #hasReplacedRecord} takes. */
    private static final int MAX_COMPARED_KEYS = 100_000;

    /** Returns the time after which a topic with these settings can lose unread tombstones, or {@link Long#MAX_VALUE}. */
    public static long keptMs(Map<String, String> settings, long nowMs) {
        boolean isCleaned = settings.getOrDefault("cleanup.policy", "").contains("compact")
                && Long.parseLong(settings.getOrDefault("min.compaction.lag.ms", "0")) < nowMs;
        return isCleaned ? Long.parseLong(settings.getOrDefault("delete.retention.ms", "86400000")) : Long.MAX_VALUE;
    }

    /**
     * Returns a partition with a gap in those unread offsets that may have been written before {@code delete.retention.ms}.
     *
     * @param trustsTimestamps true to take timestamps as the times of writing if the topic does not limit how far they are ahead
     */
    public Optional<TopicPartition> find(String topic, Map<TopicPartition, Long> offsets, boolean trustsTimestamps) {
        Map<String, String> settings = logClient.topicSettings(topic);
        long keptMs = keptMs(settings, nowMs);
        long aheadMs = Long.parseLong(settings.getOrDefault("message.timestamp.after.max.ms", DEFAULT_AHEAD_MS));
        boolean isExact =
                "LogAppendTime".equals(settings.get("message.timestamp.type")) || (trustsTimestamps && aheadMs > nowMs);
        long skewMs = isExact ? 0 : Math.min(aheadMs, keptMs);
        return offsets.entrySet().stream()
                .filter(at -> at.getKey().topic().equals(topic) && at.getValue() > 0 && keptMs < nowMs)
                .filter(at -> hasGap(at.getKey(), at.getValue(), endOfOld(at.getKey(), nowMs - keptMs + skewMs)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns an offset from which all records have been written after a time. A timestamp in the future says nothing about that. */
    private long endOfOld(TopicPartition partition, long timeMs) {
        long recent = logClient.offsetForTime(partition, timeMs);
        return recent < logClient.offsetForTime(partition, nowMs) ? recent : logClient.endOffset(partition);
    }

    private boolean hasGap(TopicPartition partition, long from, long end) {
        if (from >= end) {
            return false;
        }
        try (ChangelogReader reader = logClient.sample(partition.topic(), partition.partition())) {
            var next = new AtomicLong(from);
            while (next.get() < Math.min(end, reader.endOffset())) {
                long start = next.get();
                long reached = reader.read(
                        start, end, (timeMs, key, keyAt, keyLength, value, at, length) -> next.incrementAndGet());
                if (reached != next.get()) {
                    return !hasReplacedRecord(reader, start);
                }
            }
            return false;
        }
    }

    /**
     * Returns true if a key occurs twice shortly before an offset. The cleaner works from the beginning of the log, so it has then
     * removed nothing from that offset on, and the gaps there come from transactions.
     */
    private static boolean hasReplacedRecord(ChangelogReader reader, long end) {
        Set<ByteBuffer> keys = new HashSet<>();
        var isFound = new AtomicBoolean();
        long next = Math.max(reader.beginningOffset(), end - MAX_COMPARED_KEYS);
        while (next != ChangelogReader.DELETED && next < end && !isFound.get()) {
            next = reader.read(next, end, (timeMs, key, keyAt, keyLength, value, at, length) -> {
                if (!keys.add(ByteBuffer.wrap(Arrays.copyOfRange(key, keyAt, keyAt + keyLength)))) {
                    isFound.set(true);
                }
            });
        }
        return isFound.get();
    }
}
