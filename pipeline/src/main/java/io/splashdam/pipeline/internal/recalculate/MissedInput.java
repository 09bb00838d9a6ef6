package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.runtime.AwaitedKeys;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Finds the input that a part misses without noticing it, and records the loss (docs/internals/design/retention.md). Thread-safe.
 *
 * <pre>
 *   records deleted before the first commit    {@link FirstOffsets}       at the start and the end
 *   records deleted before a plugin's sink     {@link PluginInput}        also at each gap, and at the stop
 *   tombstones that Apache Kafka has removed   {@link UnreadTombstones}   also at intervals in a service
 *   partners of a join with a changed key      {@link AwaitedKeys}        also at intervals in a service
 * </pre>
 */
final class MissedInput {
    private static final Logger log = EscapingLogger.of(MissedInput.class);
    private static final long TOMBSTONES_INTERVAL_MS = 600_000;
    private static final long KEYS_INTERVAL_MS = 1_000;

    private final PipelineInstance instance;
    private final LogClient logClient;
    private final PipelineRecords records;
    private final List<Part> parts;
    private final Set<String> replacingSinks;
    private final LossRecorder losses;
    private volatile List<UnreadTombstones> tombstones = List.of();

    /** @param replacingSinks the keys of the sinks that replace their targets */
    MissedInput(PipelineInstance instance, List<Part> parts, Set<String> replacingSinks, LossRecorder losses) {
        this.instance = instance;
        this.logClient = instance.logClient();
        this.records = instance.records();
        this.parts = parts;
        this.replacingSinks = replacingSinks;
        this.losses = losses;
    }

    void start(boolean isService) {
        tombstones = parts.stream()
                .filter(part -> logClient.host() == null && !part.isSource())
                .map(part -> new UnreadTombstones(part, instance, System.currentTimeMillis()))
                .filter(UnreadTombstones::isPossible)
                .toList();
        checkOffsets();
        if (parts.stream().anyMatch(MissedInput::isPluginSink)) {
            instance.setGapListener(this::onGap);
            instance.afterStop(this::recordFirstOffsetsAtStop);
        }
        if (isService && !tombstones.isEmpty()) {
            // A part can be paused for days.
            repeat(this::checkOffsets, TOMBSTONES_INTERVAL_MS);
        }
        if (isService && parts.stream().anyMatch(Part::isApplication)) {
            repeat(this::checkKeys, KEYS_INTERVAL_MS);
        }
    }

    /** Called when a run has reached the end of its input. */
    void checkAtEnd() {
        // An application that has never committed counts as caught up if all its input has been deleted.
        checkOffsets();
        checkKeys();
    }

    private static boolean isPluginSink(Part part) {
        return part.isSink() && part instanceof PluginDefinition;
    }

    private void repeat(Runnable check, long intervalMs) {
        Runnable attempt = () -> {
            try {
                check.run();
            } catch (RuntimeException e) {
                // The parts report an outage, and the next attempt finds the same.
                log.debug("The input cannot be checked now", e);
            }
        };
        instance.repetitions().repeat(attempt, intervalMs, intervalMs);
    }

    /** The tombstones come first, because the first unread record of a plugin may lie behind their gap. */
    private void checkOffsets() {
        for (UnreadTombstones each : tombstones) {
            each.find(System.currentTimeMillis())
                    .ifPresent(
                            topic -> losses.record(
                                    each.part(),
                                    Cause.DROPPED,
                                    "deleted rows may have stayed",
                                    "deleted rows may have stayed, because the unread records of the compacted topic "
                                            + topic
                                            + " have gaps, and are older than its delete.retention.ms; let that setting cover the longest stop"));
        }
        recordFirstOffsets();
    }

    private void checkKeys() {
        instance.awaitedKeys()
                .takeChanged(key -> parts.stream()
                        .filter(part -> part.key().equals(key.part()))
                        .forEach(part -> losses.record(
                                part,
                                Cause.DROPPED_BY_FRESH_RUN,
                                "a join has missed a changed key",
                                "a join has missed the key " + key.text() + ", because the source of topic "
                                        + key.topic()
                                        + " has changed it to a whole number; put that key in quotes in its file, or read the field as a Long"
                                        + " and join with String.valueOf(field)")));
    }

    private void onGap(PluginWorker.Gap gap) {
        var partition = new TopicPartition(gap.topic(), gap.partition());
        // Most gaps are those of transaction markers.
        if (logClient.beginningOffset(partition) <= Math.max(0, gap.fetched())) {
            return;
        }
        for (Part part : parts) {
            if (isPluginSink(part) && part.group(records.pipelineId()).equals(gap.group())) {
                FirstOffsets earlier =
                        records.get(FirstOffsets.TYPE, part.key()).orElse(FirstOffsets.NONE);
                if (new PluginInput(part, records.pipelineId(), logClient)
                        .hasLostRecords(partition, gap.fetched(), earlier)) {
                    log.warn("{}: records of {} were deleted before they could be copied", part, partition);
                    losses.recordDeleted(part);
                }
            }
        }
    }

    /**
     * Records where the unread partitions begin, and a loss if the first records of an application or a plugin have been deleted since the last
     * call.
     */
    private synchronized void recordFirstOffsets() {
        Metadata stored = records.read();
        for (Part part : parts) {
            FirstOffsets earlier = stored.get(FirstOffsets.TYPE, part.key()).orElse(FirstOffsets.NONE);
            FirstOffsets next = FirstOffsets.NONE;
            if (part.isApplication()) {
                next = earlier.next(part, logClient.latestCommittedOffsets(part.id()), logClient);
                if (!next.equals(next.keeping(earlier))) {
                    losses.recordDeleted(part);
                }
            } else if (isPluginSink(part)) {
                var input = new PluginInput(part, records.pipelineId(), logClient);
                if (input.hasLostRecords(earlier)) {
                    losses.recordDeleted(part);
                }
                next = input.firstUnread();
            } else if (replacingSinks.contains(part.key())) {
                // The sink compares them itself, because it begins to read much later.
                next = earlier.next(part, Map.of(), logClient).keeping(earlier);
            }
            if (next.offsets().isEmpty()) {
                stored.delete(FirstOffsets.TYPE, part.key());
            } else {
                stored.put(FirstOffsets.TYPE, part.key(), next);
            }
        }
        stored.write();
    }

    private void recordFirstOffsetsAtStop() {
        try {
            if (logClient.isReachable()) {
                recordFirstOffsets();
            }
        } catch (RuntimeException e) {
            log.warn("The stop cannot record how far the plugins have read: {}", e.getMessage());
        }
    }
}
