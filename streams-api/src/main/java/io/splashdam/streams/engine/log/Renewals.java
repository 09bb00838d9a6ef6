package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.broker.cluster.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Follows partition 1 of the announcements, which shows whether applications run (docs/internals/design/time.md). Its
 * values are wall-clock times.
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
    public static final TopicPartition PARTITION =
            new TopicPartition(ApplicationsTopic.NAME, ApplicationsTopic.RENEWALS);

    private static final String STOPPED = "/stopped";
    private static final String INSTANCE = "/instance/";
    private static final Pattern TIME = Pattern.compile("[0-9]{1,18}");
    private static final int TIMEOUT_MS = 3_000;

    /** Limits the entries of instances, of all followed applications together. */
    private static final int MAX_INSTANCES = 10_000;

    private final LogClient logClient;
    private final long maxAgeMs;
    private final Map<String, Long> applications = new HashMap<>();
    private final Map<String, Long> instances = new HashMap<>();

    /** The applications with an instance that has exceeded the limit. They never count as stopped. */
    private final Set<String> incomplete = new HashSet<>();

    private Set<String> followed = Set.of();
    private long offset;

    /** @param maxAgeMs the time after which an instance without a renewal no longer counts as running */
    public Renewals(LogClient logClient, long maxAgeMs) {
        this.logClient = logClient;
        this.maxAgeMs = maxAgeMs;
    }

    /** Reads the new records of some applications, and forgets all others. Throws the exception of the log if that fails. */
    public void follow(Set<String> applicationIds) {
        if (!followed.equals(applicationIds)) {
            offset = followed.containsAll(applicationIds) ? offset : 0;
            followed = Set.copyOf(applicationIds);
            applications.keySet().removeIf(key -> !isFollowed(key));
            instances.keySet().removeIf(key -> !isFollowed(key));
            incomplete.retainAll(followed);
        }
        long from = offset;
        if (from == 0 && logClient.partitionCount(PARTITION.topic()) <= PARTITION.partition()) {
            return;
        }
        // After a failure, the topic may have been created again.
        offset = 0;
        long end = logClient.logEndOffsets(Set.of(PARTITION), TIMEOUT_MS).getOrDefault(PARTITION, 0L);
        offset = end == from
                ? from
                : AnnouncedRecords.read(logClient, PARTITION.partition(), end < from ? 0 : from, this::apply);
    }

    private boolean isFollowed(String key) {
        return followed.contains(ApplicationsTopic.applicationOf(key));
    }

    /** A value that is no time counts as a deletion. */
    private void apply(String key, String value) {
        if (!isFollowed(key)) {
            return;
        }
        String id = ApplicationsTopic.applicationOf(key);
        if (!TIME.matcher(value).matches()) {
            applications.remove(key);
            instances.remove(key);
        } else if (key.equals(id) || key.equals(id + STOPPED)) {
            applications.put(key, Long.valueOf(value));
        } else if (key.startsWith(id + INSTANCE)) {
            applyInstance(id, key, Long.parseLong(value));
        }
    }

    private void applyInstance(String applicationId, String key, long timeMs) {
        if (instances.size() < MAX_INSTANCES || instances.containsKey(key)) {
            instances.put(key, timeMs);
        } else {
            incomplete.add(applicationId);
        }
    }

    /** Returns true if no instance of an application has been seen for the maximum age. */
    public boolean isSilent(String applicationId, long nowMs) {
        return isExpired(applicationId, nowMs);
    }

    /** Returns true if all instances of an application have been closed. A crashed instance counts until its entry expires. */
    public boolean hasStopped(String applicationId, long nowMs) {
        // No instance has been closed since the last renewal.
        if (timeMs(applicationId + STOPPED) < Math.max(1, timeMs(applicationId))) {
            return false;
        }
        return !incomplete.contains(applicationId)
                && instances.keySet().stream()
                        .filter(key -> key.startsWith(applicationId + INSTANCE))
                        .allMatch(key -> isExpired(key, nowMs));
    }

    /** Returns the entries with which an instance shows that it runs. Empty values delete the entries of crashed instances. */
    public Map<String, String> renewal(String applicationId, String instance, long nowMs) {
        Map<String, String> changes = new LinkedHashMap<>();
        instances.keySet().stream()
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
        return applications.getOrDefault(key, instances.getOrDefault(key, 0L));
    }
}
