package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ReadTimes;
import io.splashdam.streams.engine.log.TombstoneGaps;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.FillStep;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the inputs whose unread tombstones brokers of Apache Kafka may have removed (docs/internals/design/retention.md). The tasks
 * compare a table with its topic, and otherwise the application fails. A removed record leaves a gap in the offsets. So do updates
 * and transactions, which only the comparison can tell apart. It keeps no state.
 *
 * <pre>
 *   &#64;fill/STORE/COMPARE/PARTITION   next=due    written by the start, before any task passes the gap
 *                                   next=done   written by the commit of a task
 * </pre>
 *
 * @param taskCount returns the number of tasks of a sub-topology
 */
public record MissedTombstones(
        String applicationId,
        ProcessorTopology topology,
        LogClient logClient,
        IntUnaryOperator taskCount,
        OnLoss onLoss,
        long nowMs) {
    /** The shortest time between two calls of {@link #recordReadTimes}. */
    public static final long MIN_RECORD_INTERVAL_MS = 10_000;

    private static final long MAX_RECORD_INTERVAL_MS = 600_000;

    private static final Logger log = LoggerFactory.getLogger(MissedTombstones.class);

    /** Says what follows from a gap in an input that cannot be compared. */
    public enum OnLoss {
        FAIL,
        WARN,
        /** The pipeline looks for such gaps, and records the loss. */
        LEAVE_TO_PIPELINE
    }

    /**
     * Returns the steps of a start, followed by the comparisons that are due.
     *
     * @throws StartFailure if deleted rows may stay
     */
    public Fills addComparisons(Fills fills) {
        try {
            List<String> compacted = compactedInputs();
            return compacted.isEmpty() ? fills : addComparisons(fills, compacted);
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            log.warn("Application {} cannot check for missed tombstones: {}", applicationId, e.getMessage());
            return fills;
        }
    }

    /** Called while the application runs, so that the next start knows how long it has been stopped. Returns the time of the next call. */
    public long recordReadTimes() {
        List<String> compacted = compactedInputs();
        if (!compacted.isEmpty()) {
            var _ = readTimes(compacted, logClient.latestCommittedOffsets(applicationId));
        }

        // The recorded time is up to two intervals old, which must not look like a long stop.
        long keptMs = compacted.stream()
                .mapToLong(topic -> logClient.tombstoneRetentionMs(topic, nowMs))
                .min()
                .orElse(Long.MAX_VALUE);
        return nowMs + Math.clamp(keptMs / 4, MIN_RECORD_INTERVAL_MS, MAX_RECORD_INTERVAL_MS);
    }

    /** The jar that replaces Kafka Streams only warns, so it needs no record. */
    private Map<String, Long> readTimes(List<String> topics, Map<TopicPartition, Long> offsets) {
        return Profile.isKafkaStreams()
                ? Map.of()
                : new ReadTimes(logClient, applicationId).advance(topics, offsets, nowMs);
    }

    /** Returns the inputs that can lose unread tombstones. Our brokers keep these. */
    private List<String> compactedInputs() {
        List<String> compacted = new ArrayList<>();
        boolean isExempt =
                topology.storeNames().isEmpty() && (Profile.isKafkaStreams() || onLoss == OnLoss.LEAVE_TO_PIPELINE);
        for (String topic : isExempt ? Set.<String>of() : topology.sourceTopics()) {
            Map<String, String> settings = topology.isRepartition(topic) ? Map.of() : logClient.topicSettings(topic);
            if (LogClient.isOfSplashdam(settings)) {
                return List.of();
            }
            if (TombstoneGaps.keptMs(settings, nowMs) < Long.MAX_VALUE) {
                compacted.add(topic);
            }
        }
        return compacted;
    }

    private Fills addComparisons(Fills fills, List<String> compacted) {
        Map<TopicPartition, Long> offsets = logClient.latestCommittedOffsets(applicationId);
        Map<String, Long> readMs = readTimes(compacted, offsets);
        var gaps = new TombstoneGaps(logClient, nowMs);
        List<Fills.Fill> comparisons = new ArrayList<>();
        Map<String, StoreDefinition> added = new LinkedHashMap<>();
        for (String topic : compacted) {
            List<Fills.Fill> ofTopic = comparisonsOf(topic);
            comparisons.addAll(ofTopic);
            if (nowMs - readMs.getOrDefault(topic, 0L) < logClient.tombstoneRetentionMs(topic, nowMs)) {
                continue;
            }
            if (ofTopic.isEmpty() && onLoss != OnLoss.LEAVE_TO_PIPELINE) {
                gaps.find(topic, offsets, true).ifPresent(this::reportLoss);
            } else if (!ofTopic.isEmpty() && gaps.find(topic, offsets, false).isPresent()) {
                ofTopic.stream()
                        .flatMap(Fills.Fill::keys)
                        .forEach(key -> added.put(key, StoreDefinition.UNKNOWN.with(Fills.NEXT, Fills.DUE)));
            }
        }
        Set<String> due = new HashSet<>(added.keySet());
        if (!comparisons.isEmpty() && logClient.topics().contains(StoreDefinitions.topic(applicationId))) {
            // An earlier start, or another instance, may have passed the gap already.
            Map<String, StoreDefinition> entries = StoreDefinitions.read(logClient, applicationId);
            comparisons.stream()
                    .flatMap(Fills.Fill::keys)
                    .filter(key -> entries.getOrDefault(key, StoreDefinition.UNKNOWN)
                            .get(Fills.NEXT)
                            .equals(Fills.DUE))
                    .forEach(due::add);
        }
        if (!added.isEmpty()) {
            StoreDefinitions.write(logClient, applicationId, added, nowMs);
        }
        return due.isEmpty() ? fills : fills.withComparisons(StoreDefinitions.topic(applicationId), comparisons, due);
    }

    /** Returns the comparisons with a topic, or none if a row can lack a record for another reason. An interceptor may change the keys. */
    public static List<FillStep> stepsFor(String topic, ProcessorTopology topology, LogClient logClient) {
        List<FillStep> steps = FillStep.comparisons(topology).stream()
                .filter(step -> step.input().equals(topic))
                .toList();
        return steps.isEmpty() || Profile.isKafkaStreams() || logClient.isIntercepted() || !hasAllRows(topic, logClient)
                ? List.of()
                : steps;
    }

    private List<Fills.Fill> comparisonsOf(String topic) {
        return stepsFor(topic, topology, logClient).stream()
                .map(step -> new Fills.Fill(
                        step,
                        StoreDefinitions.FILL + storedName(step) + "/" + step.kind(),
                        taskCount.applyAsInt(step.subTopology().id()),
                        List.of()))
                .toList();
    }

    private String storedName(FillStep step) {
        return topology.storeSpec(step.stores().get(0)).orElseThrow().storedName();
    }

    /** The log cleaner of Apache Kafka leaves the log start offset as it is. */
    private static boolean hasAllRows(String topic, LogClient logClient) {
        return logClient.keepsRows(topic)
                && logClient.partitionsOf(topic).stream().allMatch(each -> logClient.beginningOffset(each) == 0);
    }

    private void reportLoss(TopicPartition partition) {
        String loss = "Application " + applicationId + " may keep deleted rows: the unread records of the compacted"
                + " partition " + partition + " have gaps, and are older than its delete.retention.ms, which must"
                + " cover the longest stop. To rebuild the results, use " + Remedy.START_AGAIN;
        if (onLoss == OnLoss.FAIL) {
            throw new StartFailure(loss + ". To go on with such rows, start once with state.changes=warn");
        }
        log.warn("{}", loss);
    }
}
