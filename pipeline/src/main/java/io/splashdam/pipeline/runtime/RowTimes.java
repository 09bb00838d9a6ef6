package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.task.SourceOffsets;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.time.LoadHeader;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;

/**
 * Gives the rows without event times their logical time: they follow the events that have been processed, and the rows that
 * they look up (ADR 179). Must be created while the applications are paused. Thread-safe.
 */
final class RowTimes {
    private final PartGraph parts;
    private final LoadPlan plan;
    private final LogClient logClient;
    private final Set<String> firstLoads;
    private final Runnable beforeLaterRows;
    private final boolean isNew;
    private final long reachedMs;

    /** The time of the rows that this start loads, or {@link LoadHeader#NONE}, by topic. */
    private final Map<String, Long> loadMs = new HashMap<>();

    /** @param beforeLaterRows is called before rows get a time that follows all events in the log */
    RowTimes(PartGraph parts, LoadPlan plan, LogClient logClient, Runnable beforeLaterRows) {
        this.beforeLaterRows = beforeLaterRows;
        this.parts = parts;
        this.plan = plan;
        this.logClient = logClient;
        // A first load that was interrupted continues, because no application has processed a record.
        this.isNew = parts.applications().stream().allMatch(this::isNew);
        this.firstLoads = plan.awaited().stream()
                .filter(topic -> isNew || !logClient.hasRecords(topic))
                .collect(Collectors.toSet());
        this.reachedMs = readReachedMs();
        for (String topic : plan.rows) {
            loadMs.put(topic, plan.timeMs(topic, each -> firstLoads.contains(each) ? 0 : reachedMs, this::newestMs));
        }
    }

    private boolean isNew(PipelineApplication app) {
        String id = app.config().applicationId();
        return logClient.latestCommittedOffsets(id).values().stream().allMatch(offset -> offset <= 0)
                && ResetMarker.generation(logClient, id).isEmpty();
    }

    /** Returns the time that follows the processed events. After a reset, the history keeps its earlier rows. */
    private long readReachedMs() {
        if (plan.oldEvents.isEmpty()) {
            return LoadHeader.NONE;
        }
        // A file of yesterday has to find its rows beside the live events of producers.
        long ofSourcesMs =
                nextMs(plan.oldEvents.stream().filter(plan.written::contains).toList(), ResetMarker::reachedMs);
        return ofSourcesMs > 0 ? ofSourcesMs : nextMs(plan.oldEvents, ResetMarker::reachedMs);
    }

    /** Returns the greatest logical time of the rows that a topic has from earlier runs, or {@link LoadHeader#NONE}. */
    private long newestMs(String topic) {
        if (firstLoads.contains(topic)) {
            return 0;
        }
        List<String> sources = plan.sourcesOf(List.of(topic)).stream()
                .map(ConnectorDefinition::name)
                .toList();
        long recordedMs = plan.ofPlugins.contains(topic)
                ? LoadHeader.NONE
                : SourceOffsets.newestRowMs(logClient, parts.id(), sources);
        if (recordedMs != LoadHeader.NONE) {
            return recordedMs;
        }
        // Plugins record nothing, for example. The times of such rows are known when these have been processed.
        return hasUnread(Set.of(topic)) ? LoadHeader.NONE : nextMs(List.of(topic), ResetMarker::committedMs);
    }

    /** Returns the time that follows the newest processed record of some topics, or 0. */
    private long nextMs(
            Collection<String> inputs, BiFunction<LogClient, String, Map<String, Long>> timesOfApplication) {
        long latestMs = parts.applications().stream()
                .map(app -> timesOfApplication.apply(logClient, app.config().applicationId()))
                .flatMapToLong(times -> inputs.stream().mapToLong(topic -> times.getOrDefault(topic, -1L)))
                .reduce(-1, Math::max);
        return Math.min(latestMs, System.currentTimeMillis()) + 1;
    }

    /** Returns the awaited topics that are loaded for the first time. */
    Set<String> firstLoads() {
        return firstLoads;
    }

    /** Returns true if the rows that this start loads precede even the oldest event. */
    boolean precedesAll(String topic) {
        return plan.canMark(topic, firstLoads);
    }

    /** Returns true if no application has ever processed a record, and all rows precede even the oldest event. */
    boolean isFirstStartInOrder() {
        return isNew && plan.rows.stream().allMatch(this::precedesAll);
    }

    /** Returns the headers for the records that this start loads into a topic. */
    List<Header> ofLoad(String topic) {
        return headers(topic, loadMs.getOrDefault(topic, LoadHeader.NONE));
    }

    /** Returns the headers for the rows that a source copies now, after its load. Reads from the log. */
    List<Header> ofLaterRows(String topic) {
        // The rows must not overtake unread events.
        if (plan.marksLaterRows && !hasUnread(plan.oldEvents)) {
            beforeLaterRows.run();
            return headers(topic, Math.max(reachedMs, nextMs(plan.oldEvents, ResetMarker::committedMs)));
        }
        return plan.beforeWindows.contains(topic) ? headers(topic, System.currentTimeMillis()) : List.of();
    }

    private List<Header> headers(String topic, long timeMs) {
        return timeMs == LoadHeader.NONE ? List.of() : List.of(LoadHeader.of(timeMs, plan.tables.contains(topic)));
    }

    /** Returns true if an application has not committed all records of some topics. Ignores global tables, which have no commits. */
    boolean hasUnread(Set<String> inputs) {
        return inputs.stream()
                .anyMatch(topic -> plan.paths
                        .readers(topic)
                        .filter(step -> step.globalTopics().isEmpty())
                        .map(step -> step.app.config().applicationId())
                        .anyMatch(id -> !new EndOffsetCheck(id, List.of(topic), logClient).isCommitted()));
    }
}
