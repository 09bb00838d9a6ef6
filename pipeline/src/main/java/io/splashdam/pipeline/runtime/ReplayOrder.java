package io.splashdam.pipeline.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.runtime.RunBoundaries.Boundary;
import io.splashdam.pipeline.runtime.RunBoundaries.Input;
import io.splashdam.pipeline.task.SourceOffsets;
import io.splashdam.streams.engine.log.InputHistory;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.time.ReplayTimes.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which events had been processed when rows without event times changed, so that a replay repeats the joins (ADR 213). Behind such a
 * boundary, the rows get a time that follows all earlier records, and the events get at least the next millisecond.
 *
 * <pre>
 *   shops     a=1            │ a=2  c=1
 *   orders    Mar 3   Mar 4  │           Mar 2   Mar 5
 *                            └ the order of March 2 follows the new shop c, and the order of March 3 precedes a=2
 * </pre>
 *
 * <p>Must be created while the applications are paused, and before the sources of rows are released. Thread-safe, because these sources
 * call it too.
 */
final class ReplayOrder {
    private static final Logger log = LoggerFactory.getLogger(ReplayOrder.class);
    private static final long NONE = -1;

    private final PartGraph parts;
    private final LoadPlan plan;
    private final LookupInputs lookups;
    private final LogClient logClient;
    private final RunBoundaries boundaries;
    private final List<ManagedApplication> apps;
    private final List<ManagedApplication> running;
    private final List<Input> rows;
    private final List<Input> events;
    private final List<Input> inputs;

    /** The greatest logical time of the rows that sources had copied before this start. */
    private final long copiedBeforeMs;

    /** Begins with the present applications, in their order. */
    private List<InputHistory> histories = List.of();

    private boolean isApplied;

    /** @param running the applications that get the times, and then fetch records */
    ReplayOrder(PartGraph parts, LoadPlan plan, PipelineInstance instance, List<ManagedApplication> running) {
        this.running = running;
        this.parts = parts;
        this.plan = plan;
        this.lookups = new LookupInputs(parts, plan);
        this.logClient = instance.logClient();
        this.boundaries = new RunBoundaries(logClient, parts.id());
        this.apps = instance.apps();
        this.events =
                parts.applications().stream().anyMatch(ReplayOrder::isByTime) ? inputs(lookups.events) : List.of();
        this.rows = events.isEmpty() ? List.of() : inputs(lookups.rows);
        this.inputs = Stream.concat(rows.stream(), events.stream()).toList();
        this.copiedBeforeMs = copiedMs();
    }

    private static boolean isByTime(PipelineApplication app) {
        return TaskOrder.isByTime(app.config().originals());
    }

    private List<Input> inputs(Set<String> topics) {
        return topics.stream()
                .map(topic -> new Input(topic, lookups.origins(topic), idOf(lookups.origins(topic))))
                .toList();
    }

    private String idOf(List<String> topics) {
        return topics.stream().map(logClient::topicId).collect(Collectors.joining(","));
    }

    /** Called when the sources have copied the rows of this start, and before any application continues. */
    synchronized void onRowsLoaded() {
        if (events.isEmpty()) {
            publish();
            return;
        }
        read();
        long earlierMs = newestRowMs(copiedBeforeMs);
        boolean hasNewRows = rows.stream().anyMatch(this::hasUnread);
        boolean hasNewEvents = events.stream().anyMatch(this::hasUnread);
        if (hasNewRows || earlierMs > lastMs()) {
            // Rows of producers are merged by time with events that are in the log too.
            addBoundary(earlierMs, plan.events.isEmpty() && !hasNewEvents);
        }
        // Otherwise the start itself lets the applications process the rows first.
        boolean readsRowsAlone = !hasNewEvents && (plan.events.isEmpty() || plan.canReadRowsAlone);
        isApplied = lookups.isChained
                || (hasNewRows && !readsRowsAlone)
                || inputs.stream().anyMatch(this::isReadAgain);
        warnOfLostOrder();
        publish();
    }

    private void warnOfLostOrder() {
        String risk =
                "The replay orders {} by event time, because {}. A backdated event can miss a row of {} that arrived after the event's time."
                        + " For exact joins, give all these tables event times and versioned stores";
        if (lookups.needsEventTimes && histories.stream().anyMatch(InputHistory::isReplaying) && hasLiveRows()) {
            log.warn(risk, lookups.events, "a table with event times needs that", lookups.rows);
        } else if (events.stream().anyMatch(this::isWrittenAgain)
                && rows.stream().anyMatch(input -> !boundaries.of(input).isEmpty())) {
            log.warn(risk, lookups.events, "events are read again from their origin", lookups.rows);
        }
    }

    /** Called when the existing input is in the log. Later events meet the rows that were written before them. */
    synchronized void onLoaded(boolean isEnding) {
        boolean getsRows = !lookups.ofProducers.isEmpty() || !(isEnding || plan.marksLaterRows);
        for (Input input : events) {
            boolean isNeeded = getsRows && lookups.hasEventTime(input.topic());
            boundaries.setLive(input, isNeeded ? ends(input) : List.of());
        }
        boundaries.write();
    }

    /** Called before a running source writes rows that follow all events in the log. */
    synchronized void onLaterRows() {
        if (events.isEmpty()) {
            return;
        }
        read();
        if (events.stream().anyMatch(this::hasProcessedMore)) {
            addBoundary(newestRowMs(copiedMs()), false);
            publish();
        }
    }

    private void read() {
        boundaries.read(inputs);
        List<String> ids = new ArrayList<>();
        histories = new ArrayList<>();
        for (PipelineApplication app : parts.applications()) {
            ids.add(app.config().applicationId());
            histories.add(InputHistory.read(logClient, app.config().applicationId()));
        }
        // A renamed or removed application counts until the present ones have processed as much.
        for (String id : boundaries.readers()) {
            InputHistory former = ids.contains(id) ? null : InputHistory.read(logClient, id);
            if (former != null && isAhead(former)) {
                ids.add(id);
                histories.add(former);
            }
        }
        boundaries.setReaders(ids);
    }

    private boolean isAhead(InputHistory former) {
        return inputs.stream()
                .flatMap(this::partitions)
                .anyMatch(partition -> histories.stream()
                        .allMatch(history -> history.processed(partition) < former.processed(partition)));
    }

    private void publish() {
        boundaries.write();
        var ranges = boundaries.ranges(isApplied ? inputs : List.of());
        for (ManagedApplication app : running) {
            app.replayTimes().set(isByTime(parts.applications().get(apps.indexOf(app))) ? ranges : Map.of());
        }
    }

    /**
     * Adds a boundary behind the processed records.
     *
     * @param earlierMs the greatest logical time of the rows before the boundary
     * @param precedeEvents true if the unread rows of producers precede all unread events
     */
    private void addBoundary(long earlierMs, boolean precedeEvents) {
        long rowsMs = Math.max(reachedMs(), Math.max(earlierMs, lastMs())) + 1;
        List<Input> moved = rows.stream()
                .filter(input -> precedeEvents && lookups.ofProducers.contains(input.topic()))
                .filter(input -> lookups.onlyFillsTables(input.topic()) && hasUnread(input))
                .toList();
        if (rowsMs == 0 && moved.isEmpty()) {
            return;
        }
        if (earlierMs > lastMs()) {
            for (Input input : events) {
                List<Long> live = boundaries.live(input);
                if (live != null) {
                    boundaries.add(input, Rule.AS_WRITTEN, earlierMs, live);
                }
            }
        }
        long eventsMs = Math.max(rowsMs, lookups.needsEventTimes ? NONE : copiedMs()) + 1;
        for (Input input : rows) {
            // Rows that look up other rows follow them.
            long timeMs = Math.max(rowsMs, plan.timeMs(input.topic(), any -> rowsMs, any -> 0));
            eventsMs = Math.max(eventsMs, timeMs + 1);
            if (moved.contains(input)) {
                boundaries.add(input, Rule.EXACTLY, timeMs, processed(input));
                boundaries.add(input, Rule.AT_LEAST, timeMs + 1, ends(input));
            } else if (!isFirstLoad(input)) {
                boundaries.add(input, Rule.AT_LEAST, timeMs, processed(input));
            }
        }
        for (Input input : events) {
            if (!isWrittenAgain(input)) {
                boundaries.add(input, Rule.AT_LEAST, eventsMs, processed(input));
            }
        }
    }

    /** Returns the time of the last boundary. */
    private long lastMs() {
        return inputs.stream()
                .flatMap(input -> boundaries.of(input).stream())
                .mapToLong(Boundary::timeMs)
                .reduce(NONE, Math::max);
    }

    /** Returns the time of the newest processed event. As in {@link RowTimes}, the events of sources decide if there are any. */
    private long reachedMs() {
        long ofSourcesMs =
                reachedMs(lookups.events.stream().filter(plan.written::contains).toList());
        return ofSourcesMs != NONE ? ofSourcesMs : reachedMs(lookups.events);
    }

    private long reachedMs(Collection<String> topics) {
        long newestMs = histories.stream()
                .flatMapToLong(history -> topics.stream().mapToLong(history::reachedMs))
                .reduce(NONE, Math::max);
        return Math.min(newestMs, System.currentTimeMillis());
    }

    /** Returns the greatest logical time of the earlier rows, given that of the sources' rows. */
    private long newestRowMs(long ofSourcesMs) {
        return lookups.needsEventTimes ? NONE : Math.max(ofSourcesMs, reachedMs(orderedByTimestamps()));
    }

    /** Returns the topics of producers and plugins whose rows have been processed by their timestamps since the last boundary. */
    private List<String> orderedByTimestamps() {
        boolean wasLive = events.stream().anyMatch(input -> boundaries.live(input) != null);
        return rows.stream()
                .filter(this::hasProcessedMore)
                .map(Input::topic)
                .filter(topic -> lookups.ofProducers.contains(topic) || (wasLive && plan.ofPlugins.contains(topic)))
                .toList();
    }

    private boolean hasLiveRows() {
        return !lookups.ofProducers.isEmpty() || !plan.ofPlugins.isEmpty() || copiedBeforeMs > lastMs();
    }

    /** Returns the greatest logical time of the rows that sources have copied. The rows of a first load do not count. */
    private long copiedMs() {
        List<String> topics = rows.stream().map(Input::topic).toList();
        long newestMs = plan.sourcesOf(topics).stream()
                .map(ConnectorDefinition::name)
                .mapToLong(source -> SourceOffsets.newestRowMs(logClient, parts.id(), List.of(source)))
                .reduce(NONE, Math::max);
        return newestMs <= rows.size() ? NONE : Math.min(newestMs, System.currentTimeMillis());
    }

    private boolean isFirstLoad(Input input) {
        return plan.written.contains(input.topic()) && processed(input).stream().allMatch(start -> start == 0);
    }

    /** Returns true if a topic has been emptied since its records were processed. Its new records are ordered as in a fresh run. */
    private boolean isWrittenAgain(Input input) {
        return input.origins().stream()
                .anyMatch(origin -> histories.stream().anyMatch(history -> history.isWrittenAgain(origin)));
    }

    /** Returns the start of the records that no application has ever processed, and that are behind the last boundary. */
    private List<Long> processed(Input input) {
        List<Long> last = lastStarts(input);
        if (input.isDerived()) {
            return List.of(Math.max(last.get(0), reachedMs(input.origins()) + 1));
        }
        return partitions(input)
                .map(partition -> histories.stream()
                        .mapToLong(history -> history.processed(partition))
                        .reduce(last.get(partition.partition()), Math::max))
                .toList();
    }

    private List<Long> lastStarts(Input input) {
        List<Boundary> all = boundaries.of(input);
        return IntStream.range(0, input.isDerived() ? 1 : logClient.partitionCount(input.topic()))
                .mapToObj(number -> all.isEmpty() ? 0 : all.get(all.size() - 1).start(number))
                .toList();
    }

    private boolean hasProcessedMore(Input input) {
        return !processed(input).equals(lastStarts(input));
    }

    /** Returns the start of the records that are not in the log yet. */
    private List<Long> ends(Input input) {
        if (input.isDerived()) {
            return List.of(System.currentTimeMillis());
        }
        Map<TopicPartition, Long> ends =
                logClient.logEndOffsets(partitions(input).collect(Collectors.toSet()));
        return partitions(input).map(each -> ends.getOrDefault(each, 0L)).toList();
    }

    private boolean hasUnread(Input input) {
        return input.origins().stream().anyMatch(topic -> {
            Input origin = new Input(topic, List.of(topic), idOf(List.of(topic)));
            List<Long> processed = processed(origin);
            List<Long> ends = ends(origin);
            return IntStream.range(0, ends.size()).anyMatch(number -> ends.get(number) > processed.get(number));
        });
    }

    /** Returns true if a reader of a topic has yet to reach the processed records, or the last boundary. */
    private boolean isReadAgain(Input input) {
        List<Long> processed = processed(input);
        return IntStream.range(0, apps.size())
                .filter(app -> plan.paths.isReadByTasks(
                        input.topic(), parts.applications().get(app)))
                .mapToObj(histories::get)
                .anyMatch(history -> partitions(input)
                        .anyMatch(partition -> history.committed(partition) < processed.get(partition.partition())));
    }

    private Stream<TopicPartition> partitions(Input input) {
        return IntStream.range(0, logClient.partitionCount(input.topic()))
                .mapToObj(number -> new TopicPartition(input.topic(), number));
    }
}
