package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Follows partition 1 of the announcements, which shows whether applications run (ADR 178). Its values are wall-clock times.
 *
 * <pre>
 *   shop                  the last renewal or orderly stop of any instance
 *   shop/stopped          the last orderly stop of any instance
 *   shop/instance/6f1c    the last renewal of one instance, which deletes this key at its orderly stop
 * </pre>
 *
 * <p>Used by one thread at a time.
 */
public final class Renewals {
    public static final TopicPartition PARTITION = new TopicPartition("__splashdam_applications", 1);

    private static final String STOPPED = "/stopped";
    private static final String INSTANCE = "/instance/";
    private static final int TIMEOUT_MS = 3_000;

    private final LogClient logClient;
    private final long maxAgeMs;
    private final Map<String, String> entries = new HashMap<>();
    private long offset;

    /** @param maxAgeMs the time after which an instance without a renewal no longer counts as running */
    public Renewals(LogClient logClient, long maxAgeMs) {
        this.logClient = logClient;
        this.maxAgeMs = maxAgeMs;
    }

    /** Reads the new records. Throws the exception of the log if that fails. */
    public void follow() {
        long from = offset;
        if (from == 0 && logClient.partitionCount(PARTITION.topic()) <= PARTITION.partition()) {
            return;
        }
        // After a failure, the topic may have been created again.
        offset = 0;
        long end = logClient.logEndOffsets(Set.of(PARTITION), TIMEOUT_MS).getOrDefault(PARTITION, 0L);
        offset = end == from
                ? from
                : CompactedTopic.read(
                        logClient.sample(PARTITION.topic(), PARTITION.partition()), end < from ? 0 : from, entries);
    }

    /** Returns true if no instance of an application has been seen for the maximum age. */
    public boolean isSilent(String applicationId, long nowMs) {
        return isExpired(applicationId, nowMs);
    }

    /** Returns true if all instances of an application have been closed. A crashed instance counts until its entry expires. */
    public boolean hasStopped(String applicationId, long nowMs) {
        // Version 0.2.0 renews only the entry of the application.
        if (timeMs(applicationId + STOPPED) < Math.max(1, timeMs(applicationId))) {
            return false;
        }
        return entries.keySet().stream()
                .filter(key -> key.startsWith(applicationId + INSTANCE))
                .allMatch(key -> isExpired(key, nowMs));
    }

    /** Returns the entries with which an instance shows that it runs. Empty values delete the entries of crashed instances. */
    public Map<String, String> renewal(String applicationId, String instance, long nowMs) {
        Map<String, String> changes = new LinkedHashMap<>();
        entries.keySet().stream()
                .filter(key -> key.startsWith(applicationId + INSTANCE) && isExpired(key, nowMs))
                .forEach(key -> changes.put(key, ""));
        changes.put(applicationId + INSTANCE + instance, String.valueOf(nowMs));
        changes.put(applicationId, String.valueOf(nowMs));
        return changes;
    }

    /** Returns the entries with which an instance records its orderly stop. */
    public static Map<String, String> stop(String applicationId, String instance, long nowMs) {
        Map<String, String> changes = new LinkedHashMap<>();
        changes.put(applicationId, String.valueOf(nowMs));
        changes.put(applicationId + STOPPED, String.valueOf(nowMs));
        changes.put(applicationId + INSTANCE + instance, "");
        return changes;
    }

    private boolean isExpired(String key, long nowMs) {
        return nowMs - timeMs(key) > maxAgeMs;
    }

    private long timeMs(String key) {
        return Long.parseLong(entries.getOrDefault(key, "0"));
    }
}
