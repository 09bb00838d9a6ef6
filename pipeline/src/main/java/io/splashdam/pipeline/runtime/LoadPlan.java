package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PluginDefinition;
import io.splashdam.pipeline.runtime.RecordPaths.Step;
import io.splashdam.streams.engine.time.LoadHeader;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;

/** Decides which topics the sources and plugins of a pipeline fill first, and in which order (ADR 169). Immutable. */
public final class LoadPlan {
    /** The topics without event times on which a joined table depends. Their existing data precedes all events. */
    final Set<String> rows = new TreeSet<>();

    /** The topics that are loaded next, and that the applications have to read together, in the order of time. */
    final Set<String> events = new TreeSet<>();

    /** The topics of both sets that are read as tables themselves. */
    final Set<String> tables = new TreeSet<>();

    /** The copy of a topic keeps the timestamps, and its partitions advance at different speeds. */
    final Set<String> copies = new TreeSet<>();

    /** The inputs that look up {@link #rows}, and whose unread records can be older than the start. */
    final Set<String> oldEvents = new TreeSet<>();

    /** The topics of sources, except the {@link #rows}. */
    final Set<String> ofEventSources = new TreeSet<>();

    /** True if the applications can process the {@link #rows} before the {@link #events} are loaded, and get nothing else meanwhile. */
    final boolean canReadRowsAlone;

    /** True if only sources with event times look up the rows. Their events can be days old, so later rows need marks too. */
    final boolean marksLaterRows;

    /**
     * The {@link #rows} that pass windows in the order of their logical times. Each of their records needs such a time, because
     * only then does it hold the windows open while newer rows of other partitions overtake it.
     */
    final Set<String> beforeWindows = new TreeSet<>();

    /** The topics of all sources and plugins. */
    final List<String> written;

    final Set<String> ofPlugins = new TreeSet<>();
    final RecordPaths paths;
    private final Map<String, Long> ranks = new HashMap<>();
    private final List<String> timed;
    private final List<ConnectorDefinition> sources;

    public LoadPlan(PartGraph parts, boolean isEnding) {
        this(parts, isEnding, List.of());
    }

    /** @param interrupted the topics that have only a part of the existing input, as within an open load */
    LoadPlan(PartGraph parts, boolean isEnding, List<String> interrupted) {
        paths = new RecordPaths(parts.applications());
        timed = parts.topicsRead().stream()
                .filter(topic -> paths.readers(topic).anyMatch(Step::hasEventTime))
                .toList();
        parts.plugins().stream().filter(PluginDefinition::isSource).forEach(each -> ofPlugins.addAll(each.topics()));
        parts.connectors().stream()
                .filter(each -> each.source() != null && each.source().copiesLog())
                .map(ConnectorDefinition::topic)
                .filter(topic -> paths.readers(topic).findAny().isPresent())
                .forEach(copies::add);
        sources = parts.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .toList();
        List<String> own = sources.stream().map(ConnectorDefinition::topic).toList();
        written = Stream.concat(own.stream(), ofPlugins.stream()).toList();
        written.forEach(topic -> addIfJoined(topic, isEnding));
        if (isEnding && !events.isEmpty()) {
            events.addAll(own);
        }
        // The source that commits first would close the windows of the others.
        List<String> old = written.stream()
                .filter(topic -> getsEventTimes(topic) || copies.contains(topic))
                .toList();
        boolean hasState = parts.applications().stream()
                .anyMatch(app -> !app.topology().storeNames().isEmpty());
        boolean hasTimedStream =
                timed.stream().flatMap(paths::readers).anyMatch(step -> step.hasEventTime() && !step.readsTable());
        if ((hasState && !copies.isEmpty()) || (hasTimedStream && (old.size() > 1 || (hasState && timed.size() > 1)))) {
            events.addAll(old);
        }
        // Their readers process nothing before the end of that load, not even the rows of tables.
        interrupted.stream()
                .filter(topic -> paths.passed(topic).stream().anyMatch(Step::closesByTime))
                .forEach(events::add);
        events.removeAll(rows);
        own.stream().filter(topic -> !rows.contains(topic)).forEach(ofEventSources::add);
        List<String> otherInputs = parts.topicsRead().stream()
                .filter(topic -> !rows.contains(topic) && !isOutput(parts, topic))
                .toList();
        // An open load of rows ends before they are processed, and may have been begun by the start of another process.
        canReadRowsAlone = rows.containsAll(interrupted)
                && own.containsAll(otherInputs)
                && events.stream().filter(this::fillsTable).noneMatch(table -> paths.mayLookUp(rows, table));
        List<String> joined = parts.topicsRead().stream()
                .filter(topic -> rows.stream().anyMatch(table -> paths.isLookedUp(table, topic)))
                .toList();
        joined.stream()
                .filter(topic -> timed.contains(topic)
                        || copies.contains(topic)
                        || !(written.contains(topic) || isOutput(parts, topic)))
                .forEach(oldEvents::add);
        rows.stream()
                .filter(topic -> !tables.contains(topic) && canMark(topic, rows))
                .filter(topic -> paths.passed(topic).stream().anyMatch(Step::hasWindows))
                .forEach(beforeWindows::add);
        marksLaterRows = !oldEvents.isEmpty()
                && rows.stream().allMatch(topic -> own.contains(topic) && canMark(topic, Set.of(topic)))
                && joined.stream()
                        .filter(otherInputs::contains)
                        .allMatch(topic -> own.contains(topic) && timed.contains(topic) && !copies.contains(topic));
    }

    /** Returns the topics of sources that fill joined tables. */
    public Set<String> lookups() {
        return Set.copyOf(ranks.keySet());
    }

    /** Returns true if events look up the records of a topic, and these have no event times. */
    public boolean hasRows(String topic) {
        return rows.contains(topic);
    }

    /** Returns the inputs of the pipeline on which the tables depend that the records of a topic look up. */
    public List<String> lookedUpBy(String topic) {
        return paths.lookedUp(topic).stream().flatMap(Step::topics).toList();
    }

    /** Returns true if a new row of a table can change only the results of the events that found no row. */
    public boolean isOnlyLookedUpByKey(String table) {
        return paths.isOnlyLookedUpByKey(table);
    }

    /** Returns the headers with which the rows of a topic precede all events, or nothing if its records keep their timestamps. */
    public Optional<List<Header>> marksOfFirstLoad(String topic) {
        long timeMs = timeMs(topic, each -> 0, each -> 0);
        return timeMs == LoadHeader.NONE
                ? Optional.empty()
                : Optional.of(List.of(LoadHeader.of(timeMs, tables.contains(topic))));
    }

    /** Returns true if an application extracts event times from the events of a topic, even behind another topic. */
    private boolean getsEventTimes(String topic) {
        return !rows.contains(topic) && paths.passed(topic).stream().anyMatch(Step::hasEventTime);
    }

    static boolean isOutput(PartGraph parts, String topic) {
        return parts.applications().stream().anyMatch(app -> app.writtenTopics().contains(topic));
    }

    private void addIfJoined(String topic, boolean isEnding) {
        long rank = paths.rank(topic);
        List<Step> readers =
                paths.readers(topic).filter(Step::readsTableBesideStream).toList();
        // A join of two tables is right in any order, and does not justify the long wait for a plugin.
        if (rank == 0 && (readers.isEmpty() || ofPlugins.contains(topic))) {
            return;
        }
        boolean isTable = !readers.isEmpty();
        boolean hasTimes = (isTable ? readers : paths.passed(topic)).stream().anyMatch(Step::hasEventTime)
                || (copies.contains(topic) && !(isTable && isEnding));
        (hasTimes ? events : rows).add(topic);
        ranks.put(topic, isTable ? Long.MAX_VALUE : rank);
        if (isTable) {
            tables.add(topic);
        }
    }

    /** Returns the {@link #rows} and the {@link #events}. */
    List<String> awaited() {
        return Stream.concat(rows.stream(), events.stream()).toList();
    }

    List<ConnectorDefinition> sourcesOf(Collection<String> topics) {
        return sources.stream()
                .filter(source -> topics.contains(source.topic()))
                .toList();
    }

    boolean fillsTable(String topic) {
        return ranks.containsKey(topic);
    }

    /** Returns true if events can be older than the rows that are loaded before them. */
    boolean hasOldEvents() {
        return !timed.isEmpty() || !copies.isEmpty();
    }

    /** Groups topics so that the rows of a table are written before the records that look them up. */
    Collection<List<String>> waves(Set<String> topics) {
        return topics.stream()
                .collect(Collectors.groupingBy(
                        topic -> ranks.getOrDefault(topic, 0L),
                        () -> new TreeMap<Long, List<String>>(Comparator.reverseOrder()),
                        Collectors.toList()))
                .values();
    }

    /** Returns true if the rows of a topic get a logical time, provided that only the rows of some topics can get one. */
    boolean canMark(String topic, Set<String> marked) {
        return timeMs(topic, each -> marked.contains(each) ? 0 : LoadHeader.NONE, each -> 0) != LoadHeader.NONE;
    }

    /**
     * Returns the logical time for new rows of a topic, at which they follow all rows that they look up. Returns {@link
     * LoadHeader#NONE} if they need their timestamps. Both functions may return that too.
     *
     * @param earliestMs returns the time that the new rows of a topic get if they look up nothing
     * @param newestMs returns the greatest time of the existing rows of a topic
     */
    long timeMs(String topic, ToLongFunction<String> earliestMs, ToLongFunction<String> newestMs) {
        boolean isTable = tables.contains(topic);
        if (!rows.contains(topic) || copies.contains(topic) || (!isTable && paths.needsOrderOfTimestamps(topic))) {
            return LoadHeader.NONE;
        }
        long timeMs = earliestMs.applyAsLong(topic);
        for (Step input : isTable ? List.<Step>of() : paths.lookedUp(topic)) {
            long otherMs = rows.stream()
                    .filter(other -> input.reads(other) && (input.readsTable() || !tables.contains(other)))
                    .filter(other -> ranks.getOrDefault(other, 0L) > ranks.getOrDefault(topic, 0L))
                    .mapToLong(other -> later(timeMs(other, earliestMs, newestMs), newestMs.applyAsLong(other)))
                    .reduce(LoadPlan::later)
                    .orElse(LoadHeader.NONE);
            // At equal times, tables precede streams.
            timeMs = later(timeMs, input.readsTable() || otherMs == LoadHeader.NONE ? otherMs : otherMs + 1);
        }
        return timeMs;
    }

    /** Rows that keep their timestamps follow all others. */
    private static long later(long oneMs, long otherMs) {
        return oneMs == LoadHeader.NONE || otherMs == LoadHeader.NONE ? LoadHeader.NONE : Math.max(oneMs, otherMs);
    }
}
