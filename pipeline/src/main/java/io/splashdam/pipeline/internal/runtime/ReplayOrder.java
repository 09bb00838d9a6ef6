package io.splashdam.pipeline.internal.runtime;

import static io.splashdam.streams.engine.order.SnapshotHeader.NONE;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.runtime.RunBoundaries.Boundary;
import io.splashdam.pipeline.internal.runtime.RunBoundaries.Input;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.order.ReplayTimes.Rule;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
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
 * Records which events had been processed when rows without event times changed, so that a replay repeats the joins
 * (docs/internals/design/start-order.md). Behind such a boundary, the rows get a time that follows all earlier records,
 * and the events get at least the next millisecond.
 *
 * <pre>
 *   shops     a=1            │ a=2  c=1
 *   orders    Mar 3   Mar 4  │           Mar 2   Mar 5
 *                            └ the order of March 2 follows the new shop c, and the order of March 3 precedes a=2
 * </pre>
 *
 * <p>A boundary moves only new rows. The others are <i>placed</i>, even if they have not been processed: events that follow them may wait
 * in a repartition topic or between two applications, and have their positions already.
 *
 * <p>Must be created while the applications are paused, and before the sources of rows are released. Thread-safe, because these sources
 * call it too.
 */
final class ReplayOrder {
    private static final Logger log = LoggerFactory.getLogger(ReplayOrder.class);

    private final PartGraph parts;
    private final InputKinds kinds;
    private final LogClient logClient;
    private final RunBoundaries boundaries;
    private final List<ManagedApplication> running;
    private final List<Input> rows;
    private final List<Input> events;
    private final List<Input> inputs;
    private final boolean needsEventTimes;

    /** The greatest logical time of the rows that sources had copied before this start. */
    private final long copiedBeforeMs;

    /** True if the applications of this run order their inputs by the boundaries. */
    private boolean isApplied;

    /** @param running the applications that get the times, and then fetch records */
    ReplayOrder(PartGraph parts, InputKinds kinds, LogClient logClient, List<ManagedApplication> running) {
        this.parts = parts;
        this.kinds = kinds;
        this.logClient = logClient;
        this.boundaries = new RunBoundaries(logClient, parts.id());
        this.running = running;
        this.events = parts.applications().stream().anyMatch(ReplayOrder::isByTime)
                ? inputs(kinds.joinedEvents())
                : List.of();
        this.rows = events.isEmpty() ? List.of() : inputs(kinds.joinedRows());
        this.inputs = Stream.concat(rows.stream(), events.stream()).toList();
        this.needsEventTimes = kinds.needsEventTimes();
        this.copiedBeforeMs = copiedMs();
    }

    private static boolean isByTime(PipelineApplication app) {
        return app.outline().isOrderedByTime();
    }

    private List<Input> inputs(Collection<String> topics) {
        return topics.stream()
                .map(topic -> {
                    List<String> origins = kinds.origins(topic);
                    String id = origins.stream().map(logClient::topicId).collect(Collectors.joining(","));
                    return new Input(topic, origins, id);
                })
                .toList();
    }

    private static List<String> topics(List<Input> some) {
        return some.stream().map(Input::topic).toList();
    }

    /** Places the rows of an earlier service. Must be called before the sources copy the rows of this start. */
    synchronized void placeEarlierRows() {
        if (!events.isEmpty()) {
            read();
            boundaries.write();
        }
    }

    /**
     * Called when the sources have copied the rows of this start, and before any application continues.
     *
     * @param runsNow true if the applications run before any source copies events
     */
    synchronized void onRowsCopied(boolean runsNow) {
        if (!events.isEmpty()) {
            ProcessedInput processed = read();
            long earlierMs = afterRowsMs(copiedBeforeMs, processed);
            boolean mayHaveUnreadRows = hasNewRecords(rows, processed) || processed.mayHaveRecordsOnTheirWay();
            boolean rowsComeAlone = runsNow && !hasNewRecords(events, processed);
            if (!rowsComeAlone && continuesStoppedRun(processed)) {
                addLiveEvents(earlierMs);
            } else if (hasUnplacedRows(rows, processed) || earlierMs > lastMs()) {
                addBoundary(earlierMs, rowsComeAlone, processed);
            }
            rows.forEach(input -> boundaries.setPlaced(input, ends(input)));
            // Events that share a boundary lose their order in time, so a run applies the boundaries only if it needs
            // them.
            isApplied = (mayHaveUnreadRows && !rowsComeAlone)
                    || topics(inputs).stream().anyMatch(kinds::isChained)
                    || inputs.stream().anyMatch(input -> isReadAgain(input, processed));
            warnOfLostOrder(processed);
        }
        publish();
    }

    /**
     * Returns true if the last run was stopped, and only producers have changed the rows. Its tasks may be far apart in time, so a boundary behind
     * the first of them would move the backlog of the others.
     */
    private boolean continuesStoppedRun(ProcessedInput processed) {
        List<Input> copied =
                rows.stream().filter(input -> kinds.isCopied(input.topic())).toList();
        boolean haveSourcesChangedRows = copiedBeforeMs > lastMs() || hasUnplacedRows(copied, processed);
        return hasRowsOfProducers() && !haveSourcesChangedRows && wasStopped(processed);
    }

    /** Requires {@link #hasRowsOfProducers}, because the end of a run is not recorded otherwise. */
    private boolean wasStopped(ProcessedInput processed) {
        return offsetSum(inputs, processed) != boundaries.end();
    }

    private boolean hasRowsOfProducers() {
        return topics(rows).stream().anyMatch(kinds::hasRowsOfProducers);
    }

    private long offsetSum(List<Input> some, ProcessedInput processed) {
        List<String> origins = some.stream()
                .flatMap(input -> input.origins().stream())
                .distinct()
                .toList();
        return ProcessedInput.partitions(origins, logClient).stream()
                .mapToLong(processed::offset)
                .sum();
    }

    /** Called when a run has processed all its input. */
    synchronized void onEnded() {
        if (hasRowsOfProducers()) {
            ProcessedInput processed = read();
            boundaries.setEnd(offsetSum(inputs, processed));
            boundaries.write();
        }
    }

    private void warnOfLostOrder(ProcessedInput processed) {
        String risk =
                "The replay orders {} by event time, because {}. A backdated event can miss a row of {} that arrived after the event's time."
                        + " For exact joins, give all these tables event times and versioned stores";
        boolean hasLiveRows = copiedBeforeMs > lastMs()
                || topics(rows).stream().anyMatch(topic -> kinds.hasRowsOfProducers(topic) || kinds.isOfPlugin(topic));
        if (needsEventTimes && processed.isReplaying() && hasLiveRows) {
            log.warn(risk, topics(events), "a table with event times needs that", topics(rows));
        } else if (events.stream().anyMatch(input -> isWrittenAgain(input, processed))
                && rows.stream().anyMatch(input -> !boundaries.of(input).isEmpty())) {
            log.warn(risk, topics(events), "events are read again from their origin", topics(rows));
        }
    }

    /** Called when the existing input is in the log. Later events meet the rows that were written before them. */
    synchronized void onStarted(boolean isEnding) {
        boolean getsRowsWithTimestamps = hasRowsOfProducers() || !(isEnding || kinds.movesLiveRows());
        for (Input input : events) {
            boolean isNeeded = getsRowsWithTimestamps && kinds.paths.hasEventTimes(input.topic());
            boundaries.setLive(input, isNeeded ? ends(input) : List.of());
        }
        boundaries.write();
    }

    /** Called before a running source writes rows that follow all events in the log. */
    synchronized void beforeLiveRows() {
        if (events.isEmpty()) {
            return;
        }
        ProcessedInput processed = read();
        if (events.stream().anyMatch(input -> hasProcessedMore(input, processed))) {
            addBoundary(afterRowsMs(copiedMs(), processed), false, processed);
            publish();
        }
    }

    /** Reads the progress and the boundaries, and places the rows that this progress has passed. */
    private ProcessedInput read() {
        // Another process records its boundary before it processes events, so the boundaries are read last.
        var processed = new ProcessedInput(parts, kinds, logClient);
        boundaries.read(inputs);
        boundaries.readers().forEach(id -> processed.addIfAhead(id, topics(inputs)));
        boundaries.setReaders(processed.applicationIds());
        placeCopiedRows(processed);
        return processed;
    }

    /** Every start calls this before it copies. If events have advanced since, the rows that are now in the log come from a service. */
    private void placeCopiedRows(ProcessedInput processed) {
        long eventSum = offsetSum(events, processed);
        if (eventSum != boundaries.eventSum()) {
            rows.stream()
                    .filter(input -> kinds.isCopied(input.topic()))
                    .forEach(input -> boundaries.setPlaced(input, ends(input)));
            boundaries.setEventSum(eventSum);
        }
    }

    /** Returns the start of the rows that a boundary may move. The rows of producers stay before events that may be on their way. */
    private List<Long> unplacedStarts(Input input, ProcessedInput processed) {
        List<Long> starts = new ArrayList<>(newStarts(input, processed));
        boolean isByTime = kinds.hasRowsOfProducers(input.topic())
                && wasStopped(processed)
                && processed.mayHaveRecordsOnTheirWay();
        for (TopicPartition partition : partitions(input)) {
            int number = partition.partition();
            long byTime = isByTime ? logClient.offsetForTime(partition, processed.newestEventMs() + 1) : 0;
            starts.set(number, Math.max(starts.get(number), Math.max(boundaries.placed(input, number), byTime)));
        }
        return starts;
    }

    private boolean hasUnplacedRows(List<Input> some, ProcessedInput processed) {
        return some.stream().anyMatch(input -> hasRecordsFrom(input, unplacedStarts(input, processed)));
    }

    private void publish() {
        boundaries.write();
        var ranges = boundaries.ranges(isApplied ? inputs : List.of());
        for (ManagedApplication app : running) {
            app.replayTimes().set(isByTime(parts.applications().get(parts.indexOf(app.id()))) ? ranges : Map.of());
        }
    }

    /**
     * Adds a boundary behind the processed records.
     *
     * @param earlierMs the logical time that follows the rows before the boundary
     * @param rowsComeAlone true if the new rows of producers precede all new events. Otherwise they are merged by time
     */
    private void addBoundary(long earlierMs, boolean rowsComeAlone, ProcessedInput processed) {
        long rowsMs = Math.max(processed.newestEventMs(), Math.max(earlierMs, lastMs())) + 1;
        List<Input> moved = rows.stream()
                .filter(input -> rowsComeAlone && kinds.hasRowsOfProducers(input.topic()))
                .filter(input -> kinds.onlyFillsTables(input.topic()) && hasUnplacedRows(List.of(input), processed))
                .toList();
        if (rowsMs == 0 && moved.isEmpty()) {
            return;
        }
        addLiveEvents(earlierMs);
        long eventsMs = Math.max(rowsMs, needsEventTimes ? NONE : copiedMs()) + 1;
        for (Input input : rows) {
            long timeMs = rowsMs + (kinds.canMoveInTime(input.topic()) ? kinds.delayMs(input.topic()) : 0);
            eventsMs = Math.max(eventsMs, timeMs + 1);
            List<Long> starts = unplacedStarts(input, processed);
            boolean hasFirstRows =
                    kinds.isCopied(input.topic()) && starts.stream().allMatch(start -> start == 0);
            if (moved.contains(input)) {
                boundaries.add(input, Rule.EXACTLY, timeMs, starts);
                boundaries.add(input, Rule.AT_LEAST, timeMs + 1, ends(input));
            } else if (!hasFirstRows) {
                boundaries.add(input, Rule.AT_LEAST, timeMs, starts);
            }
        }
        for (Input input : events) {
            if (!isWrittenAgain(input, processed)) {
                boundaries.add(input, Rule.AT_LEAST, eventsMs, newStarts(input, processed));
            }
        }
    }

    /** Lets the events that have arrived since the last start follow the rows that were written before them, up to a time. */
    private void addLiveEvents(long rowsMs) {
        for (Input input : rowsMs > lastMs() ? events : List.<Input>of()) {
            List<Long> live = boundaries.live(input);
            if (live != null && boundaries.of(input).stream().allMatch(earlier -> earlier.timeMs() < rowsMs)) {
                boundaries.add(input, Rule.AS_WRITTEN, rowsMs, live);
            }
        }
    }

    /** Returns the time of the last boundary. */
    private long lastMs() {
        return inputs.stream()
                .flatMap(input -> boundariesOf(input).stream())
                .mapToLong(Boundary::timeMs)
                .reduce(NONE, Math::max);
    }

    /** Leaves out the ranges of {@link #addLiveEvents}, because the records before them may not have been processed. */
    private List<Boundary> boundariesOf(Input input) {
        return boundaries.of(input).stream()
                .filter(each -> each.rule() != Rule.AS_WRITTEN)
                .toList();
    }

    /**
     * Returns the logical time that follows the earlier rows. Their own time would not do, because only a table precedes a stream at equal
     * times, and rows may be read as a stream. The rows of producers and running plugins have kept their timestamps.
     */
    private long afterRowsMs(long ofSourcesMs, ProcessedInput processed) {
        boolean wasLive = events.stream().anyMatch(input -> boundaries.live(input) != null);
        List<String> withTimestamps = rows.stream()
                .filter(input -> hasProcessedMore(input, processed))
                .map(Input::topic)
                .filter(topic -> kinds.hasRowsOfProducers(topic) || (wasLive && kinds.isOfPlugin(topic)))
                .toList();
        long newestMs = Math.max(ofSourcesMs, processed.newestMs(withTimestamps));
        return needsEventTimes || newestMs == NONE ? NONE : newestMs + 1;
    }

    /** Returns the greatest logical time of the rows that sources have copied. Their first rows do not count. */
    private long copiedMs() {
        long newestMs = kinds.sourcesOf(topics(rows)).stream()
                .map(ConnectorDefinition::name)
                .mapToLong(source -> SourceOffsets.newestRowMs(logClient, parts.id(), List.of(source)))
                .reduce(NONE, Math::max);
        return newestMs <= rows.size() ? NONE : Math.min(newestMs, System.currentTimeMillis());
    }

    /** The records of a topic that has been emptied are ordered as in a fresh run. */
    private static boolean isWrittenAgain(Input input, ProcessedInput processed) {
        return input.origins().stream().anyMatch(processed::isWrittenAgain);
    }

    /** Returns the start of the records that no application has ever processed, and that are behind the last boundary. */
    private List<Long> newStarts(Input input, ProcessedInput processed) {
        List<Long> last = lastStarts(input);
        if (input.isDerived()) {
            return List.of(Math.max(last.get(0), processed.newestMs(input.origins()) + 1));
        }
        return partitions(input).stream()
                .map(partition -> Math.max(last.get(partition.partition()), processed.offset(partition)))
                .toList();
    }

    private List<Long> lastStarts(Input input) {
        List<Boundary> all = boundariesOf(input);
        return IntStream.range(0, input.isDerived() ? 1 : logClient.partitionCount(input.topic()))
                .mapToObj(number -> all.isEmpty() ? 0 : all.getLast().start(number))
                .toList();
    }

    /** Returns the start of the records that are not in the log yet. */
    private List<Long> ends(Input input) {
        if (input.isDerived()) {
            return List.of(System.currentTimeMillis());
        }
        Map<TopicPartition, Long> ends = logClient.logEndOffsets(Set.copyOf(partitions(input)));
        return partitions(input).stream()
                .map(each -> ends.getOrDefault(each, 0L))
                .toList();
    }

    private boolean hasProcessedMore(Input input, ProcessedInput processed) {
        return !newStarts(input, processed).equals(lastStarts(input));
    }

    private boolean hasNewRecords(List<Input> some, ProcessedInput processed) {
        return some.stream()
                .flatMap(input -> inputs(input.origins()).stream())
                .anyMatch(origin -> hasRecordsFrom(origin, newStarts(origin, processed)));
    }

    private boolean hasRecordsFrom(Input input, List<Long> starts) {
        List<Long> ends = ends(input);
        return IntStream.range(0, ends.size()).anyMatch(number -> ends.get(number) > starts.get(number));
    }

    /** Returns true if a reader of a topic has yet to reach the processed records, or the last boundary. */
    private boolean isReadAgain(Input input, ProcessedInput processed) {
        List<Long> starts = newStarts(input, processed);
        return partitions(input).stream().anyMatch(each -> processed.isBehind(each, starts.get(each.partition())));
    }

    private List<TopicPartition> partitions(Input input) {
        return ProcessedInput.partitions(List.of(input.topic()), logClient);
    }
}
