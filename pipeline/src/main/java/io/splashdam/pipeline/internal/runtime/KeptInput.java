package io.splashdam.pipeline.internal.runtime;

import static io.splashdam.pipeline.internal.graph.PipelineSettings.KEEP_INPUT;
import static io.splashdam.pipeline.internal.runtime.TopicRetention.CLEANUP;
import static io.splashdam.pipeline.internal.runtime.TopicRetention.RETENTION_MS;
import static io.splashdam.pipeline.internal.runtime.TopicRetention.UNLIMITED;

import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@code keep.input} to the input topics that a pipeline has created (docs/internals/design/retention.md). It
 * changes a setting only while the topic has the value that the pipeline has given to it. Used by one thread, for one
 * start or plan.
 */
final class KeptInput {
    private static final Logger log = LoggerFactory.getLogger(KeptInput.class);
    private static final String AFTER_MAX_MS = "message.timestamp.after.max.ms";
    private static final RecordType<Stored> TYPE = RecordType.of("kept-input", Stored.class);

    private final TopicRetention retention;
    private final @Nullable Duration limit;
    private final LogClient logClient;
    private final PipelineRecords records;
    private final BrokerRetention brokers;
    private Map<String, Created> created;

    /**
     * Describes an input topic that the pipeline has created. It is stored as JSON, so the names are part of the format.
     *
     * @param settings the values that the pipeline has given to it
     * @param sinceMs the time from which its growth is measured
     * @param sinceBytes its size at that time, or -1 if that is unknown. The first start that finds records replaces a 0, so
     *     that the first snapshot does not count as growth
     * @param limits has the settings that the cluster has refused, with the value that it has permitted, or else an empty text
     */
    record Created(Map<String, String> settings, long sinceMs, long sinceBytes, Map<String, String> limits) {
        Created {
            // Earlier releases did not store this field.
            limits = Objects.requireNonNullElse(limits, Map.of());
        }
    }

    record Stored(Map<String, Created> topics) {}

    KeptInput(PartGraph parts, @Nullable Duration limit, LogClient logClient) {
        this.retention = new TopicRetention(parts);
        this.limit = limit;
        this.logClient = logClient;
        this.records = new PipelineRecords(logClient, parts.id());
        this.brokers = BrokerRetention.of(logClient, parts.id());
        this.created = records.get(TYPE, RecordType.SINGLE).map(Stored::topics).orElse(Map.of());
    }

    Set<String> topics() {
        return retention.inputs();
    }

    BrokerRetention brokers() {
        return brokers;
    }

    /** Returns the limit that applies to a topic, or -1 if there is none, or the pipeline has not created the topic. */
    long limitMs(String topic) {
        return limit == null || created(topic) == null ? -1 : limit.toMillis();
    }

    /** Returns null if the pipeline has not created the topic. */
    @Nullable
    Created created(String topic) {
        return created.get(topic);
    }

    /** Records the inputs among some topics. It precedes their creation, so that a crash cannot leave an unknown topic. */
    void beforeCreating(List<TopicDefinition> missing, long nowMs) {
        Map<String, Created> next = new TreeMap<>(created);
        for (TopicDefinition topic : missing) {
            if (topics().contains(topic.name())) {
                next.put(
                        topic.name(),
                        new Created(brokers.permitted(LogClient.forEventTimes(topic.settings())), nowMs, 0, Map.of()));
            }
        }
        store(next);
    }

    /** Records what the policy of the cluster has refused to a new topic, so that no start asks for it again. */
    void afterCreating(String topic, Map<String, String> wanted, Map<String, String> granted) {
        Created before = created.get(topic);
        if (before == null || granted.equals(wanted)) {
            return;
        }
        Map<String, String> limits = new TreeMap<>(wanted);
        limits.entrySet().removeAll(granted.entrySet());
        limits.replaceAll((key, value) -> granted.getOrDefault(key, ""));
        Map<String, Created> next = new TreeMap<>(created);
        next.put(topic, new Created(granted, before.sinceMs(), before.sinceBytes(), limits));
        store(next);
    }

    /** Changes the topics. The entry follows, because it cannot be written while the disk is full. */
    void apply(long nowMs) {
        Map<String, Created> next = new TreeMap<>(created);
        for (String topic : topics()) {
            Created before = created.get(topic);
            if (before != null) {
                next.put(topic, apply(topic, before, nowMs));
            } else if (limit != null) {
                log.info("{} does not apply to topic {}, which this pipeline has not created", KEEP_INPUT, topic);
            }
        }
        store(next);
    }

    private Created apply(String topic, Created before, long nowMs) {
        Map<String, String> changes = changes(topic);
        if (changes.isEmpty()) {
            return before.sinceBytes() == 0 && logClient.hasRecords(topic)
                    ? new Created(before.settings(), nowMs, sizeBytes(topic), before.limits())
                    : before;
        }
        Map<String, String> settings = new TreeMap<>(before.settings());
        try {
            changes.forEach((key, value) -> {
                logClient.setTopicSetting(topic, key, value);
                settings.put(key, value);
            });
            log.info("The input topic {} has got {}", topic, changes);
        } catch (LogAccessFailure e) {
            log.warn(
                    "The input topic {} needs {}; set that with `splashdam configs`: {}",
                    topic,
                    changes,
                    e.getMessage());
        }
        return new Created(settings, nowMs, 0, before.limits());
    }

    /** Returns the settings that a start gives to an existing topic, in the order in which no step can remove a row. */
    Map<String, String> changes(String topic) {
        // The order is retention.ms, min.compaction.lag.ms, cleanup.policy.
        Map<String, String> changes = new TreeMap<>(Comparator.reverseOrder());
        Created before = created.get(topic);
        if (before == null) {
            return changes;
        }
        if (before.settings().containsKey(CLEANUP) && !retention.declared(topic).containsKey(CLEANUP)) {
            changes.put(CLEANUP, "delete");
        }
        Map<String, String> wanted = retention.ofInput(topic, limit);
        keepWithin(before.limits(), wanted);
        changes.putAll(brokers.permitted(wanted));
        // The brokers would also delete the results that have not been sent.
        if ((brokers.isByTimestamp() || retention.hasSentResults(topic))
                && !before.limits().containsKey(RETENTION_MS)
                && !changes.getOrDefault(RETENTION_MS, UNLIMITED).equals(UNLIMITED)) {
            changes.put(RETENTION_MS, BrokerRetention.LEFT_TO_PIPELINE);
        }
        changes.entrySet().removeAll(before.settings().entrySet());
        if (!changes.isEmpty()) {
            Map<String, String> present = logClient.admin().ownSettings(topic);
            changes.entrySet().removeIf(change -> !mayChange(topic, change, before.settings(), present));
        }
        return changes;
    }

    /** Replaces the durations that exceed what the cluster has permitted. The brokers then apply the retention, by timestamps. */
    private static void keepWithin(Map<String, String> limits, Map<String, String> wanted) {
        for (String key : List.of(RETENTION_MS, TopicRetention.LAG_MS)) {
            String max = limits.get(key);
            String value = wanted.get(key);
            if (max == null || value == null) {
                continue;
            }
            boolean isUnlimited = value.equals(UNLIMITED) || value.equals(String.valueOf(Long.MAX_VALUE));
            if (max.isEmpty() && isUnlimited) {
                wanted.remove(key);
            } else if (!max.isEmpty() && (isUnlimited || Long.parseLong(value) > Long.parseLong(max))) {
                wanted.put(key, max);
            }
        }
        if (limits.containsKey(RETENTION_MS)) {
            // A limited retention would delete rows.
            wanted.replace(CLEANUP, "compact,delete", "compact");
        }
    }

    /** A topic that someone else has created again lacks the pipeline's limit for timestamps. */
    private static boolean mayChange(
            String topic, Map.Entry<String, String> change, Map<String, String> given, Map<String, String> present) {
        String value = present.get(change.getKey());
        // A move leaves the retention to the pipeline, without recording that here.
        boolean isOwnValue = Objects.equals(given.get(change.getKey()), value)
                || change.getValue().equals(value)
                || BrokerRetention.LEFT_TO_PIPELINE.equals(value);
        boolean isAsGiven = isOwnValue && Objects.equals(given.get(AFTER_MAX_MS), present.get(AFTER_MAX_MS));
        if (!isAsGiven) {
            log.warn(
                    "The input topic {} does not get {} from {}, because someone else has changed the topic;"
                            + " set or declare the value that you want",
                    topic,
                    change,
                    KEEP_INPUT);
        }
        return isAsGiven;
    }

    private long sizeBytes(String topic) {
        return logClient.admin().sizesBytes(Set.of(topic)).getOrDefault(topic, -1L);
    }

    private void store(Map<String, Created> next) {
        if (!next.equals(created)) {
            records.put(TYPE, RecordType.SINGLE, new Stored(next));
            created = next;
        }
    }
}
