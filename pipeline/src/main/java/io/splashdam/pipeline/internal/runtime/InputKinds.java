package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.connector.SourceConnector.Trait;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.streams.engine.pipeline.RecordPaths;
import io.splashdam.streams.engine.pipeline.RecordPaths.Lookup;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Divides the inputs of a pipeline into rows and events (docs/internals/design/start-order.md). <i>Rows</i> have no
 * event times, and fill a table that other records look up, directly or through any operators. Their timestamps only
 * say when they were read. All other records are <i>events</i>. Pure and immutable.
 */
public final class InputKinds {
    final RecordPaths paths;

    private final PartGraph parts;
    private final List<String> readTopics;
    private final Set<String> rows;
    private final Set<String> joinedRows;
    private final Set<String> events;

    public InputKinds(PartGraph parts) {
        this.parts = parts;
        this.paths = parts.paths();
        this.readTopics = parts.topicsRead().stream()
                .filter(topic -> !paths.passedApplications(topic).isEmpty())
                .toList();
        this.rows = topics(topic -> fillsJoinedTable(topic) && !paths.hasTimedRows(topic) && !isCopyOfLog(topic));
        this.joinedRows =
                topics(topic -> paths.isLookedUp(topic) && (rows.contains(topic) || hasRowsOfProducers(topic)));
        this.events = topics(this::hasJoinedEvents);
    }

    // ---------------------------------------------------------------- rows and events

    /** Returns the topics into which sources and plugins copy rows. */
    public Set<String> rows() {
        return rows;
    }

    /** Returns the topics of rows, also those of producers, that are looked up in the order of records. Global tables are not. */
    Set<String> joinedRows() {
        return joinedRows;
    }

    /** Returns the topics from which the events that look up the {@link #joinedRows} get their times. */
    Set<String> joinedEvents() {
        return events;
    }

    /** Returns true if a source or plugin copies the records of a joined table into a topic, with or without event times. */
    public boolean fillsJoinedTable(String topic) {
        // A join of two tables is right in any order, and does not justify the long wait for a plugin.
        boolean isBesideStream = paths.isTableBesideStream(topic) && !isOfPlugin(topic);
        return isCopied(topic) && (paths.isLookedUp(topic) || fillsGlobalTable(topic) || isBesideStream);
    }

    /** Returns true if only other programs write a topic, and its records are rows. */
    boolean hasRowsOfProducers(String topic) {
        return !isCopied(topic) && !isOutput(topic) && isLookedUpWithoutVersions(topic) && !getsEventTimes(topic);
    }

    /** A versioned table gives each event the row of its time in any order. */
    private boolean isLookedUpWithoutVersions(String topic) {
        return paths.isLookedUp(topic) && !paths.passesVersionedTable(topic);
    }

    private boolean hasJoinedEvents(String topic) {
        boolean hasOwnTimes = paths.hasEventTimes(topic) || !isOutput(topic);
        return hasOwnTimes && !joinedRows.contains(topic) && looksUp(topic, joinedRows);
    }

    /** Returns true if events that are copied after the rows can have earlier times than these. */
    boolean hasOldEvents() {
        return readTopics.stream().anyMatch(topic -> paths.hasEventTimes(topic) || isCopyOfLog(topic));
    }

    /** Returns true if rows need a logical time in a running service too, because only sources with event times look them up. */
    boolean movesLiveRows() {
        return !events.isEmpty()
                && events.stream().allMatch(topic -> isOutput(topic) || isTimedSource(topic))
                && rows.stream()
                        .allMatch(topic -> isOfSource(topic)
                                && canMoveInTime(topic)
                                && predecessors(topic).isEmpty());
    }

    private boolean isTimedSource(String topic) {
        return isOfSource(topic) && paths.hasEventTimes(topic) && !isCopyOfLog(topic);
    }

    // ---------------------------------------------------------------- for which events the applications wait

    /** Returns the topics into which sources copy events. */
    Set<String> eventsOfSources() {
        return topics(topic -> isOfSource(topic) && !rows.contains(topic));
    }

    /** Returns the topics of the sources and plugins that have to be complete before the applications merge them by time. */
    Set<String> mergedEvents() {
        Set<String> tables = timedTables();
        Set<String> merged = new TreeSet<>(tables);
        eventsOfSources().stream().filter(topic -> looksUp(topic, tables)).forEach(merged::add);
        if (!tables.isEmpty()) {
            // The paths do not show what these records look up.
            merged.addAll(eventsReadByPattern());
        }
        if (mergesOldEvents()) {
            merged.addAll(topics(this::copiesOldEvents));
        }
        return merged;
    }

    private List<String> eventsReadByPattern() {
        return parts.topicsWritten().stream()
                .filter(topic -> isOfSource(topic) && !rows.contains(topic))
                .filter(topic -> parts.applications().stream().anyMatch(app -> app.matches(topic)))
                .toList();
    }

    private Set<String> timedTables() {
        return topics(topic -> fillsJoinedTable(topic) && !rows.contains(topic));
    }

    /** Returns true if the source that commits first could close the windows of another input, or overtake its records. */
    private boolean mergesOldEvents() {
        boolean hasState =
                parts.applications().stream().anyMatch(app -> app.outline().hasStores());
        // The partitions of a copy advance at different speeds, so one copy is like several inputs.
        if (hasState && readTopics.stream().anyMatch(this::isCopyOfLog)) {
            return true;
        }
        Set<String> timed = topics(paths::hasEventTimes);
        // Several sources can write one topic.
        long oldInputs = topics(this::copiesOldEvents).stream()
                .flatMap(topic -> parts.writersOf(topic).stream())
                .filter(Part::isSource)
                .count();
        boolean hasSeveral = oldInputs > 1 || (hasState && timed.size() > 1);
        return hasSeveral && !timed.stream().allMatch(paths::isOnlyTable);
    }

    /** Returns true if a source or plugin copies events whose times precede the copying. */
    boolean copiesOldEvents(String topic) {
        return isCopied(topic) && !rows.contains(topic) && (getsEventTimes(topic) || isCopyOfLog(topic));
    }

    /**
     * Returns true if the readers of a topic process nothing while its source is within a snapshot
     * (docs/internals/design/time.md).
     */
    boolean waitsForSnapshots(String topic) {
        return paths.passesWindows(topic) || paths.passesVersionedTable(topic);
    }

    /** Returns true if running applications get nothing but the rows, and need nothing else, while the sources of events are held. */
    boolean canProcessRowsAlone() {
        Set<String> tables = timedTables();
        return readTopics.stream().allMatch(topic -> rows.contains(topic) || isOutput(topic) || isOfSource(topic))
                && tables.stream().noneMatch(this::fillsGlobalTable)
                && rows.stream().noneMatch(topic -> looksUp(topic, tables));
    }

    // ---------------------------------------------------------------- which records follow which

    /** Returns true if the records of a topic pass a join that one of some topics affects. */
    private boolean looksUp(String topic, Collection<String> tables) {
        return paths.lookups(topic).stream().map(Lookup::topic).anyMatch(tables::contains);
    }

    /** Returns the other inputs that the records of a topic look up. */
    public List<String> lookedUpBy(String topic) {
        return paths.otherLookups(topic, other -> !isOutput(other))
                .map(Lookup::topic)
                .toList();
    }

    /** Returns the inputs that have to precede the records of a topic. */
    Set<Lookup> predecessors(String topic) {
        return paths.predecessors(topic, other -> !isOutput(other));
    }

    /** Returns true if a topic has to be copied after another one. */
    boolean follows(String topic, String other) {
        return hasPredecessor(topic, other) && !hasPredecessor(other, topic);
    }

    private boolean hasPredecessor(String topic, String other) {
        return predecessors(topic).stream().map(Lookup::topic).anyMatch(other::equals);
    }

    /**
     * Returns by how many milliseconds the rows of a topic follow their predecessors. At equal times, tables precede streams, so
     * only streams count.
     */
    long delayMs(String topic) {
        return predecessors(topic).stream().filter(other -> !other.isTable()).count();
    }

    /** Returns true if the rows of a topic can get an earlier time than their timestamps, because all their predecessors can. */
    boolean canMoveInTime(String topic) {
        return canMoveAlone(topic) && predecessors(topic).stream().allMatch(this::canMove);
    }

    /** A stream keeps the timestamps of a topic that is also read as a table. */
    private boolean canMove(Lookup other) {
        return canMoveAlone(other.topic()) && (other.isTable() || !paths.isTableBesideStream(other.topic()));
    }

    private boolean canMoveAlone(String topic) {
        return rows.contains(topic)
                && !hasPredecessor(topic, topic)
                && (paths.isTableBesideStream(topic) || !paths.needsOrderOfTimestamps(topic));
    }

    /** Returns true if the rows of a topic pass windows in the order of their logical times. */
    boolean movesThroughWindows(String topic) {
        return canMoveInTime(topic) && !paths.isTableBesideStream(topic) && paths.passesWindows(topic);
    }

    /** Returns true if records are joined with the rows that a topic has at their time. A join of two tables follows each change. */
    public boolean isLookedUp(String topic) {
        return paths.isLookedUp(topic) || fillsGlobalTable(topic);
    }

    /** Returns true if a new row of a table can change only the results of the events that found no row. */
    public boolean isOnlyLookedUpByKey(String table) {
        return paths.isOnlyLookedUpByKey(table);
    }

    /** Returns true if an application extracts event times from the records of a topic, even behind another topic. */
    private boolean getsEventTimes(String topic) {
        return paths.passedTopics(topic).stream().anyMatch(paths::hasEventTimes);
    }

    private boolean fillsGlobalTable(String topic) {
        return !paths.affectedGlobalTopics(topic).isEmpty();
    }

    // ---------------------------------------------------------------- what a replay has to repeat

    /** Returns true if the events also look up an unversioned table with event times, so that they must keep their place in time. */
    boolean needsEventTimes() {
        return readTopics.stream()
                .filter(table -> !rows.contains(table) && isLookedUpWithoutVersions(table) && getsEventTimes(table))
                .anyMatch(table ->
                        events.stream().anyMatch(topic -> !topic.equals(table) && looksUp(topic, Set.of(table))));
    }

    /** Returns true if the rows of a topic neither look up rows nor pass windows. */
    boolean onlyFillsTables(String topic) {
        return paths.isOnlyTable(topic) || !(paths.passesJoin(topic) || waitsForSnapshots(topic));
    }

    /** Returns true if a topic reaches a join through a topic between applications. The positions there outlast a replay of the join. */
    boolean isChained(String topic) {
        return isOutput(topic) || paths.isJoinedByAnotherApplication(topic);
    }

    /** Returns the topic itself, or the inputs of the pipeline from which an application derives it. */
    List<String> origins(String topic) {
        return isOutput(topic)
                ? List.copyOf(topics(
                        input -> !isOutput(input) && paths.passedTopics(input).contains(topic)))
                : List.of(topic);
    }

    // ---------------------------------------------------------------- who writes a topic

    /** Returns the topics that applications read, and that meet a condition. */
    Set<String> topics(Predicate<String> isSelected) {
        return readTopics.stream().filter(isSelected).collect(Collectors.toCollection(TreeSet::new));
    }

    List<ConnectorDefinition> sourcesOf(Collection<String> topics) {
        return parts.connectors().stream()
                .filter(each -> each.isSource() && topics.contains(each.topic()))
                .toList();
    }

    boolean isOfSource(String topic) {
        return !sourcesOf(List.of(topic)).isEmpty();
    }

    boolean isOfPlugin(String topic) {
        return parts.writersOf(topic).stream().anyMatch(PluginDefinition.class::isInstance);
    }

    boolean isCopied(String topic) {
        return parts.writersOf(topic).stream().anyMatch(Part::isSource);
    }

    boolean isOutput(String topic) {
        return parts.allWritersOf(topic).stream().anyMatch(Part::isApplication);
    }

    /** Returns true if a source copies another topic. Such a copy keeps the timestamps. */
    boolean isCopyOfLog(String topic) {
        return sourcesOf(List.of(topic)).stream().anyMatch(each -> each.has(Trait.COPIES_LOG));
    }
}
