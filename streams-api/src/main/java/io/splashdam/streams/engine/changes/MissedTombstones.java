package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.TombstoneGaps;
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
 * Finds the tables whose unread tombstones brokers of Apache Kafka may have removed, so that their tasks compare them
 * with their topics (docs/internals/design/retention.md). A removed record leaves a gap in the offsets. So do updates
 * and transactions, which only the comparison can tell apart.
 *
 * <pre>
 *   &#64;fill/STORE/COMPARE/PARTITION   next=due    written by the start, before any task passes the gap
 *                                   next=done   written by the commit of a task
 * </pre>
 *
 * @param taskCount returns the number of tasks of a sub-topology
 */
public record MissedTombstones(
        String applicationId, ProcessorTopology topology, LogClient logClient, IntUnaryOperator taskCount, long nowMs) {
    private static final Logger log = LoggerFactory.getLogger(MissedTombstones.class);

    /** Returns the steps of a start, followed by the comparisons that are due. Warns of the stores that cannot be compared. */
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

    /** Returns the inputs that can lose unread tombstones. Our brokers keep these. */
    private List<String> compactedInputs() {
        List<String> compacted = new ArrayList<>();
        for (String topic : topology.storeNames().isEmpty() ? Set.<String>of() : topology.sourceTopics()) {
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
        var gaps = new TombstoneGaps(logClient, nowMs);
        List<Fills.Fill> comparisons = new ArrayList<>();
        Map<String, StoreDefinition> added = new LinkedHashMap<>();
        for (String topic : compacted) {
            List<Fills.Fill> ofTopic = comparisonsOf(topic);
            comparisons.addAll(ofTopic);
            if (ofTopic.isEmpty()) {
                gaps.find(topic, offsets, 0).ifPresent(this::warn);
            } else if (gaps.find(topic, offsets, TombstoneGaps.CLOCK_SKEW_MS).isPresent()) {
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

    private void warn(TopicPartition partition) {
        log.warn(
                "Application {} may keep deleted rows: the unread records of the compacted partition {} have gaps,"
                        + " and are older than its delete.retention.ms. Let this setting cover the longest stop."
                        + " To rebuild the tables, use {}",
                applicationId,
                partition,
                Remedy.START_AGAIN);
    }
}
