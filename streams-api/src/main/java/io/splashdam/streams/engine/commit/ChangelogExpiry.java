package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreShape;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.log.CappedChangelogs;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ChangelogSettings;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.task.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the records of expired windows and sessions from changelogs, by the stream time of their stores
 * (docs/internals/design/retention.md). Warns if the broker would remove records by its clock that a store still needs.
 * Owned by an engine's thread.
 */
public final class ChangelogExpiry {
    private static final Logger log = LoggerFactory.getLogger(ChangelogExpiry.class);

    /** While history is processed, a store can expire many times over within the purge interval. */
    private static final long CHECK_INTERVAL_MS = 1_000;

    private final EngineConfig config;
    private final LogClient logClient;
    private final Map<String, String> general;
    private final CompactionPause compactionPause;
    private final CappedChangelogs capped;
    private final Set<String> checked = new HashSet<>();
    private final Map<TopicPartition, Long> deletedBeforeMs = new HashMap<>();

    /** The stream times at the last commit. They include records of the next commit, and count once it has succeeded. */
    private final Map<RawStore, Long> uncommittedMs = new HashMap<>();

    private long nextMs = Long.MIN_VALUE;
    private long nextPurgeMs = Long.MIN_VALUE;

    public ChangelogExpiry(EngineConfig config, LogClient logClient, Map<String, String> general) {
        this.config = config;
        this.logClient = logClient;
        this.general = general;
        this.compactionPause = new CompactionPause(config, logClient);
        this.capped = new CappedChangelogs(config, logClient, general);
    }

    /** Called after each commit, with the tasks that took part in it. */
    public void committed(List<Task> tasks, long nowMs) {
        tasks.forEach(task -> keepVersions(task, nowMs));
        boolean isDue = nowMs >= nextMs;
        if (!isDue && uncommittedMs.isEmpty()) {
            return;
        }
        Map<RawStore, Long> committedMs = Map.copyOf(uncommittedMs);
        uncommittedMs.clear();
        Map<TopicPartition, Long> expired = new HashMap<>();
        for (Task task : tasks) {
            StateStores stores = task.stores();
            for (RawStore store : stores == null ? List.<RawStore>of() : stores.all()) {
                if (!store.spec().hasOwnChangelog() || store.spec().shape().kind() == StoreShape.Kind.KEY_VALUE) {
                    continue;
                }
                var changelog = new TopicPartition(
                        config.changelogTopic(store.spec()), task.id().partition());
                Long timeMs = committedMs.get(store);
                if (timeMs != null) {
                    addExpired(store, changelog, Math.min(timeMs, nowMs), nowMs, expired);
                }
                if (isDue) {
                    long streamTimeMs = streamTimeOf(store, task);
                    uncommittedMs.put(store, streamTimeMs);
                    warnIfTooOld(store.spec().shape(), changelog.topic(), streamTimeMs, nowMs);
                }
            }
        }
        nextMs = isDue ? nowMs + Math.min(CHECK_INTERVAL_MS, config.purgeIntervalMs()) : nextMs;
        if (!committedMs.isEmpty() && nowMs >= nextPurgeMs) {
            nextPurgeMs = nowMs + config.purgeIntervalMs();
        }
        if (!expired.isEmpty()) {
            logClient.deleteOlder(expired);
            deletedBeforeMs.putAll(expired);
        }
    }

    private void keepVersions(Task task, long nowMs) {
        StateStores stores = task.stores();
        for (RawStore store : stores == null ? List.<RawStore>of() : stores.all()) {
            if (store.spec().shape().kind() == StoreShape.Kind.VERSIONED
                    && store.spec().hasOwnChangelog()) {
                compactionPause.update(store.spec(), task.id().partition(), streamTimeOf(store, task), nowMs);
            }
        }
    }

    /** A processor may put windows that begin long after their events, whose times the changelog has. */
    private static long streamTimeOf(RawStore store, Task task) {
        return store.external() == null
                ? Math.min(store.time().streamTimeMs(), task.streamTimeMs())
                : task.streamTimeMs();
    }

    /** Between two purges, a changelog is cut only if it covers twice the time that it has to. */
    private void addExpired(
            RawStore store, TopicPartition changelog, long timeMs, long nowMs, Map<TopicPartition, Long> expired) {
        StoreShape shape = store.spec().shape();
        long retainedMs = Math.max(0, Math.max(0, timeMs) - shape.retentionMs());
        long neededMs = Math.min(retainedMs, store.time().retainedFromMs());
        long beforeMs = neededMs - config.additionalWindowRetentionMs();
        long excessMs = Math.max(0, beforeMs) - deletedBeforeMs.getOrDefault(changelog, 0L);
        long toleratedMs = nowMs >= nextPurgeMs ? 0 : Math.max(0, timeMs - Math.max(0, beforeMs));
        if (excessMs > toleratedMs && ChangelogSettings.expiresByStreamTime(store.spec(), general)) {
            if (!capped.cut(store.spec(), changelog, beforeMs, neededMs, nowMs)) {
                expired.put(changelog, beforeMs);
            }
        }
    }

    private void warnIfTooOld(StoreShape shape, String topic, long streamTimeMs, long nowMs) {
        long behindMs = nowMs - streamTimeMs;
        if (streamTimeMs < 0 || behindMs <= config.additionalWindowRetentionMs() || !checked.add(topic)) {
            return;
        }
        boolean isVersioned = shape.kind() == StoreShape.Kind.VERSIONED;
        String key = isVersioned ? CompactionPause.LAG : "retention.ms";
        try {
            long keptMs = Long.parseLong(logClient.topicSettings(topic).getOrDefault(key, "-1"));
            if (keptMs >= 0 && keptMs - shape.retentionMs() < behindMs) {
                log.warn(
                        "Application {} processes events that are {} hours old, but changelog {} has {}={}. The broker"
                                + " will remove records that the store still needs, so results would be wrong after a"
                                + " restore. Set {}={} for this topic",
                        config.applicationId(),
                        behindMs / 3_600_000,
                        topic,
                        key,
                        keptMs,
                        key,
                        isVersioned ? Long.MAX_VALUE : -1);
            }
        } catch (LogAccessFailure e) {
            log.info("Cannot check the retention of changelog {}: {}", topic, e.getMessage());
        }
    }
}
