package io.splashdam.pipeline.internal.runtime;

import static io.splashdam.streams.engine.order.SnapshotHeader.NONE;

import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.pipeline.RecordPaths.Lookup;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.Header;

/**
 * Gives the rows that sources copy their logical time, in a header (docs/internals/design/start-order.md). The first
 * rows of a topic have the time 0. Later rows directly follow the newest event that has been processed. Must be created
 * while the applications are paused. Thread-safe.
 */
public final class RowTimes {
    private final PartGraph parts;
    private final InputKinds kinds;
    private final LogClient logClient;
    private final Runnable beforeLiveRows;
    private final boolean isNewPipeline;
    private final Set<String> newTopics;

    /** {@link SnapshotHeader#NONE} if no events look up the rows. */
    private final long afterEventsMs;

    private final Map<String, List<Header>> ofStart = new HashMap<>();
    private final boolean movesLiveRows;

    /** Each row of these topics needs a logical time. Only then does it hold its windows open while newer rows overtake it. */
    private final Set<String> beforeWindows;

    /** @param beforeLiveRows is called before a running source writes rows that follow all events in the log */
    RowTimes(PartGraph parts, InputKinds kinds, LogClient logClient, Runnable beforeLiveRows) {
        this.parts = parts;
        this.kinds = kinds;
        this.logClient = logClient;
        this.beforeLiveRows = beforeLiveRows;
        // A first start that was interrupted continues, because no application has processed a record.
        this.isNewPipeline =
                parts.applications().stream().allMatch(app -> isNew(app.config().applicationId()));
        this.newTopics =
                kinds.topics(topic -> kinds.isCopied(topic) && (isNewPipeline || !logClient.hasRecords(topic)));
        var processed = new ProcessedInput(parts, kinds, logClient);
        this.afterEventsMs = kinds.joinedEvents().isEmpty() ? NONE : processed.newestEventMs() + 1;
        kinds.rows().forEach(topic -> ofStart.put(topic, headers(kinds, topic, startMs(topic, processed))));
        this.movesLiveRows = kinds.movesLiveRows();
        this.beforeWindows = kinds.topics(kinds::movesThroughWindows);
    }

    private boolean isNew(String applicationId) {
        return logClient.latestCommittedOffsets(applicationId).values().stream().allMatch(offset -> offset <= 0)
                && !new StoredApplication(logClient, applicationId).hasBeenReset();
    }

    /** Returns the time of the rows that this start copies, or {@link SnapshotHeader#NONE} if they keep their timestamps. */
    private long startMs(String topic, ProcessedInput processed) {
        if (!kinds.canMoveInTime(topic)) {
            return NONE;
        }
        List<Long> followed = new ArrayList<>(List.of(earliestMs(topic)));
        for (Lookup other : kinds.predecessors(topic)) {
            followed.add(earliestMs(other.topic()));
            followed.add(newestRowMs(other.topic(), processed));
        }
        return followed.contains(NONE) ? NONE : Collections.max(followed) + kinds.delayMs(topic);
    }

    private long earliestMs(String topic) {
        return newTopics.contains(topic) ? 0 : afterEventsMs;
    }

    /** Returns the greatest logical time of the rows that a topic has from earlier runs, or {@link SnapshotHeader#NONE}. */
    private long newestRowMs(String topic, ProcessedInput processed) {
        if (newTopics.contains(topic)) {
            return 0;
        }
        List<String> sources = kinds.sourcesOf(List.of(topic)).stream()
                .map(ConnectorDefinition::name)
                .toList();
        long recordedMs = kinds.isOfPlugin(topic) ? NONE : SourceOffsets.newestRowMs(logClient, parts.id(), sources);
        // Plugins record nothing. The times of their rows are known when these have been processed.
        return recordedMs != NONE || processed.hasBacklog(List.of(topic))
                ? recordedMs
                : processed.newestMs(List.of(topic)) + 1;
    }

    /** Returns the topics of the sources and plugins that copy their data for the first time. */
    Set<String> newTopics() {
        return newTopics;
    }

    /** Returns true if all rows precede even the oldest event. Each process of a start finds the same. */
    boolean precedeAllEvents() {
        return kinds.rows().stream().allMatch(topic -> isNewPipeline && kinds.canMoveInTime(topic));
    }

    /** Returns the headers for the existing data that a source or plugin copies into a topic. */
    List<Header> ofStart(String topic) {
        return ofStart.getOrDefault(topic, List.of());
    }

    /** Returns the headers for the rows that a source copies now, after its existing data. Reads from the log. */
    List<Header> ofLiveRows(String topic) {
        if (movesLiveRows) {
            var processed = new ProcessedInput(parts, kinds, logClient);
            // The rows must not overtake unread events.
            if (!processed.hasBacklog(kinds.joinedEvents())) {
                beforeLiveRows.run();
                return headers(kinds, topic, Math.max(afterEventsMs, processed.newestMs(kinds.joinedEvents()) + 1));
            }
        }
        return headers(kinds, topic, beforeWindows.contains(topic) ? System.currentTimeMillis() : NONE);
    }

    /** Returns the headers with which the rows of a topic precede all events. There are none if its records keep their timestamps. */
    public static List<Header> ofFirstRows(InputKinds kinds, String topic) {
        return headers(kinds, topic, kinds.canMoveInTime(topic) ? kinds.delayMs(topic) : NONE);
    }

    private static List<Header> headers(InputKinds kinds, String topic, long timeMs) {
        return timeMs == NONE ? List.of() : List.of(SnapshotHeader.of(timeMs, kinds.paths.isTableBesideStream(topic)));
    }
}
