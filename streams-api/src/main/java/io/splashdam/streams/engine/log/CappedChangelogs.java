package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.plan.ChangelogSettings;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices if the retention of a changelog has deleted windows that its store still has (docs/internals/design/retention.md). The
 * application records the first offset that the store needs, before it deletes any records itself. A changelog that begins later is
 * incomplete. If only further records can need the deleted windows, their latest time is recorded, and the store refuses such a record.
 *
 * <pre>
 *   key: &#64;offset APPLICATION needed/TOPIC-PARTITION      value: the id of the topic, a space, and the offset
 *   key: &#64;offset APPLICATION lost/TOPIC-PARTITION        value: the same, a space, and the latest time before that offset
 * </pre>
 *
 * <p>In a {@linkplain LostWindows copy} of a changelog, the offset -1 says that needed records were missing in the original.
 *
 * <p>Owned by one thread.
 */
public final class CappedChangelogs {
    private static final Logger log = LoggerFactory.getLogger(CappedChangelogs.class);

    /** The stream time between two cuts of a partition, each of which blocks the thread for a few requests. */
    private static final long CUT_INTERVAL_MS = 3_600_000;

    static final String NEEDED = "needed/";
    static final String LOST = "lost/";

    private final EngineConfig config;
    private final LogClient logClient;
    private final Map<String, String> general;
    private final String definitions;
    private final Map<String, Boolean> capped = new HashMap<>();
    private final Map<TopicPartition, Long> cutMs = new HashMap<>();

    /** @param general the settings for all internal topics */
    public CappedChangelogs(EngineConfig config, LogClient logClient, Map<String, String> general) {
        this.config = config;
        this.logClient = logClient;
        this.general = general;
        this.definitions = EngineConfig.definitionsTopic(config.applicationId());
    }

    /** Returns true if the brokers may delete windows of a store, or have been allowed to earlier, and the user has not chosen that. */
    private boolean has(StoreSpec store) {
        return store.hasOwnChangelog()
                && ChangelogSettings.expiresByStreamTime(store, general)
                && capped.computeIfAbsent(
                        config.changelogTopic(store), topic -> hasLimit(store, topic) || hasEntries(topic));
    }

    /** A changelog that Kafka Streams has created keeps the retention with which that program has run. */
    private boolean hasLimit(StoreSpec store, String topic) {
        Map<String, String> settings = logClient.topicSettings(topic);
        String retentionMs = settings.get("retention.ms");
        if (retentionMs == null
                || !settings.getOrDefault("cleanup.policy", "delete").contains("delete")) {
            return false;
        }
        String ofKafkaStreams = store.shape()
                .changelogConfig(config.additionalWindowRetentionMs())
                .get("retention.ms");
        return retentionMs.equals("-1")
                ? !settings.getOrDefault("retention.bytes", "-1").equals("-1")
                : !retentionMs.equals(ofKafkaStreams);
    }

    private boolean hasEntries(String topic) {
        String topicId = logClient.topicId(topic);
        return !topicId.isEmpty()
                && entries().entrySet().stream()
                        .anyMatch(each -> each.getKey().startsWith(key(NEEDED + topic))
                                && each.getValue().startsWith(topicId));
    }

    /**
     * Called before a store is emptied and restored from the beginning of its changelog.
     *
     * @param latestMs returns a time that no window in the changelog exceeds, or nothing if the store must have all its windows
     * @throws StartFailure if the store would lack windows that it must have
     */
    public void expectComplete(
            StoreSpec store, int partition, RestorePlan.Full plan, Supplier<OptionalLong> latestMs, long nowMs) {
        if (!has(store)) {
            return;
        }
        var changelog = new TopicPartition(config.changelogTopic(store), partition);
        Map<String, String> entries = entries();
        List<Long> needed = numbers(entries, NEEDED, changelog);
        List<Long> lost = numbers(entries, LOST, changelog);
        if (needed.isEmpty()) {
            recordIfAllowed(NEEDED, changelog, List.of(plan.from()), nowMs);
        } else if (needed.getFirst() < plan.from() && (lost.isEmpty() || lost.getFirst() < plan.from())) {
            OptionalLong timeMs = latestMs.get();
            if (timeMs.isEmpty()) {
                onDeleted(config, changelog, needed.getFirst(), plan.from(), useBy(store));
                recordIfAllowed(NEEDED, changelog, List.of(plan.from()), nowMs);
            } else {
                record(LOST, changelog, List.of(plan.to(), timeMs.getAsLong()), nowMs);
                log.warn(
                        "Retention has deleted records of {}, so store {} refuses records and queries for its windows up to {}",
                        changelog,
                        store.name(),
                        Instant.ofEpochMilli(timeMs.getAsLong()));
            }
        }
    }

    /** Called before a restored store is used. Lets it refuse the records and queries that need a deleted window, unless the user accepts the loss. */
    public void guard(RawStore store, int partition, long nowMs) {
        if (!has(store.spec())) {
            return;
        }
        var changelog = new TopicPartition(config.changelogTopic(store.spec()), partition);
        Map<String, String> entries = entries();
        List<Long> lost = numbers(entries, LOST, changelog);
        if (lost.isEmpty()) {
            // A standby may have been guarded before the loss was accepted.
            store.time().setLostUpTo(Long.MIN_VALUE, "");
            return;
        }
        long needed = numbers(entries, NEEDED, changelog).stream().findFirst().orElse(0L);
        long beginning = logClient.beginningOffset(changelog);
        long from = needed < beginning ? needed : 0;
        if (config.acceptsLostState()) {
            onDeleted(config, changelog, from, beginning, useBy(store.spec()));
            record(NEEDED, changelog, List.of(Math.max(needed, beginning)), nowMs);
            record(LOST, changelog, List.of(), nowMs);
        } else {
            store.time().setLostUpTo(lost.getLast(), withRemedy(loss(changelog, from, beginning, useBy(store.spec()))));
        }
    }

    private static String useBy(StoreSpec store) {
        return "which store " + store.name() + " needs";
    }

    /** Throws a {@link StartFailure} for records that an internal topic has lost, unless the user accepts the loss. */
    public static void onDeleted(EngineConfig config, TopicPartition partition, long from, long end, String use) {
        String loss = loss(partition, from, end, use);
        if (!config.acceptsLostState()) {
            throw new StartFailure(withRemedy(loss));
        }
        log.warn("{}. Results may lack them", loss);
    }

    private static String loss(TopicPartition partition, long from, long end, String use) {
        String records = from >= 0 && from < end ? "The offsets " + from + " to " + (end - 1) : "Earlier records";
        return records + " of " + partition + ", " + use
                + ", have been deleted, probably by the retention of that topic";
    }

    private static String withRemedy(String loss) {
        return loss + ". Process the input again with " + Remedy.START_AGAIN
                + ", or go on without these records by starting once with state.changes=warn";
    }

    /**
     * Deletes the records of a capped changelog before a time. Returns false if the changelog is known not to be capped.
     *
     * @param neededMs the earliest time that the store needs. It does not precede {@code beforeMs}
     */
    public boolean cut(StoreSpec store, TopicPartition changelog, long beforeMs, long neededMs, long nowMs) {
        try {
            if (!has(store)) {
                return false;
            }
            if (beforeMs >= cutMs.getOrDefault(changelog, 0L) + CUT_INTERVAL_MS) {
                cutMs.put(changelog, beforeMs);
                cut(changelog, beforeMs, neededMs, nowMs);
            }
        } catch (LogAccessFailure | CommitFailure e) {
            log.info("Cannot delete the expired records of {}: {}", changelog, e.getMessage());
        }
        return true;
    }

    private void cut(TopicPartition changelog, long beforeMs, long neededMs, long nowMs) {
        long needed = logClient.offsetForTime(changelog, neededMs);
        // Needed records may have preceded the first one. The last ones may hold the stream time of their store.
        if (needed > logClient.beginningOffset(changelog) && needed < logClient.endOffset(changelog)) {
            record(NEEDED, changelog, List.of(needed), nowMs);
            logClient.deleteBefore(Map.of(changelog, Math.min(needed, logClient.offsetForTime(changelog, beforeMs))));
        }
    }

    /** Returns the numbers of an entry, or none if it is missing or belongs to an earlier topic. */
    private List<Long> numbers(Map<String, String> entries, String kind, TopicPartition changelog) {
        return numbers(entries.getOrDefault(key(kind + changelog), ""), logClient.topicId(changelog.topic()));
    }

    static List<Long> numbers(String text, String topicId) {
        String[] entry = text.split(" ");
        return entry.length >= 2 && entry[0].equals(topicId)
                ? Stream.of(entry).skip(1).map(Long::valueOf).toList()
                : List.of();
    }

    /** Writes an entry, or deletes it if it has no numbers. */
    private void record(String kind, TopicPartition changelog, List<Long> numbers, long nowMs) {
        String entry = numbers.isEmpty()
                ? ""
                : numbers.stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ", logClient.topicId(changelog.topic()) + " ", ""));
        CompactedTopic.write(
                logClient, config.applicationId(), definitions, Map.of(key(kind + changelog), entry), nowMs);
    }

    private void recordIfAllowed(String kind, TopicPartition changelog, List<Long> numbers, long nowMs) {
        try {
            record(kind, changelog, numbers, nowMs);
        } catch (LogAccessFailure | CommitFailure e) {
            onFailure(e);
        }
    }

    private Map<String, String> entries() {
        try {
            return logClient.topics().contains(definitions) ? CompactedTopic.read(logClient, definitions) : Map.of();
        } catch (LogAccessFailure e) {
            onFailure(e);
            return Map.of();
        }
    }

    /** An application without the permission for its definitions must still run. */
    private void onFailure(RuntimeException failure) {
        for (Throwable cause = failure; !(cause instanceof AuthorizationException); cause = cause.getCause()) {
            if (cause == null) {
                throw failure;
            }
        }
        log.warn("A loss of windows may go unnoticed without topic {}: {}", definitions, failure.getMessage());
    }

    private String key(String name) {
        return key(config.applicationId(), name);
    }

    static String key(String applicationId, String name) {
        return KnownPartitions.PREFIX + applicationId + " " + name;
    }
}
