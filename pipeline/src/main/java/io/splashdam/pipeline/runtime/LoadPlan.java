package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.definition.PipelineParts;
import io.splashdam.pipeline.plugin.PluginDefinition;
import io.splashdam.pipeline.runtime.RecordPaths.Step;
import io.splashdam.streams.engine.time.LoadHeader;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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

    /** The inputs beside the {@link #rows} that only sources, plugins and producers write. */
    final Set<String> otherInputs = new TreeSet<>();

    /** The inputs that applications write, except those that contain nothing but the results of the {@link #rows}. */
    final Set<String> otherOutputs = new TreeSet<>();

    /** True if only sources with event times look up the rows. Their events can be days old, so later rows can need marks too. */
    final boolean marksLiveRows;

    /** The topics of all sources and plugins. */
    final List<String> written;

    final Set<String> ofPlugins = new TreeSet<>();
    final RecordPaths paths;
    private final Map<String, Long> ranks = new HashMap<>();
    private final List<String> timed;

    public LoadPlan(PipelineParts parts, boolean isEnding) {
        this(parts, isEnding, List.of());
    }

    /** @param interrupted the topics whose sources have an open load */
    LoadPlan(PipelineParts parts, boolean isEnding, List<String> interrupted) {
        paths = new RecordPaths(parts.applications());
        timed = parts.readers().keySet().stream()
                .filter(topic -> paths.readers(topic).anyMatch(Step::hasEventTime))
                .toList();
        parts.plugins().stream().filter(PluginDefinition::isSource).forEach(each -> ofPlugins.addAll(each.topics()));
        parts.connectors().stream()
                .filter(each -> each.source() != null && each.source().copiesLog())
                .map(ConnectorDefinition::topic)
                .filter(topic -> paths.readers(topic).findAny().isPresent())
                .forEach(copies::add);
        List<String> own = parts.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .map(ConnectorDefinition::topic)
                .toList();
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
                .filter(topic -> paths.passed(topic).stream().anyMatch(Step::hasWindows))
                .forEach(events::add);
        events.removeAll(rows);
        addOthers(parts);
        List<String> joined = parts.readers().keySet().stream()
                .filter(topic -> rows.stream().anyMatch(table -> paths.isLookedUp(table, topic)))
                .toList();
        joined.stream()
                .filter(topic -> timed.contains(topic)
                        || copies.contains(topic)
                        || !(written.contains(topic) || isOutput(parts, topic)))
                .forEach(oldEvents::add);
        marksLiveRows = !oldEvents.isEmpty()
                && rows.stream().allMatch(topic -> own.contains(topic) && delayMs(topic, Set.of()) != LoadHeader.NONE)
                && joined.stream()
                        .filter(otherInputs::contains)
                        .allMatch(topic -> own.contains(topic) && timed.contains(topic) && !copies.contains(topic));
    }

    /** Returns true if an application extracts event times from the events of a topic, even behind another topic. */
    private boolean getsEventTimes(String topic) {
        return !rows.contains(topic) && paths.passed(topic).stream().anyMatch(Step::hasEventTime);
    }

    private static boolean isOutput(PipelineParts parts, String topic) {
        return parts.applications().stream().anyMatch(app -> app.writtenTopics().contains(topic));
    }

    private void addOthers(PipelineParts parts) {
        parts.readers().keySet().stream()
                .filter(topic -> !rows.contains(topic))
                .forEach(topic -> (isOutput(parts, topic) ? otherOutputs : otherInputs).add(topic));
        List<String> others = Stream.concat(otherInputs.stream(), written.stream())
                .filter(topic -> !rows.contains(topic))
                .toList();
        otherOutputs.removeIf(topic -> paths.reach(rows, topic) && !paths.reach(others, topic));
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

    boolean fillsTable(String topic) {
        return ranks.containsKey(topic);
    }

    /** Returns true if events can be older than the rows that are loaded before them. */
    boolean hasOldEvents() {
        return !timed.isEmpty() || !copies.isEmpty();
    }

    /** Returns the {@link #rows} of sources that an application looks up, and that precede all events if they are loaded again. */
    public Set<String> reloadableRows(PipelineApplication app) {
        Set<String> own = new TreeSet<>(rows);
        own.removeIf(topic -> ofPlugins.contains(topic) || !paths.isLookedUpBy(topic, app));
        return own.stream()
                .filter(topic -> delayMs(topic, own) != LoadHeader.NONE)
                .collect(Collectors.toSet());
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

    /**
     * Returns the header that lets the rows of a topic count from a time, or none if they need their timestamps.
     *
     * @param earlier the topics whose rows all count from that time or before, so that these rows can look them up
     * @param timeMs may be {@link LoadHeader#NONE}
     */
    List<Header> marks(String topic, Set<String> earlier, long timeMs) {
        long delayMs = delayMs(topic, earlier);
        return timeMs == LoadHeader.NONE || delayMs == LoadHeader.NONE
                ? List.of()
                : List.of(LoadHeader.of(timeMs + delayMs, tables.contains(topic)));
    }

    /** Returns by how much a topic has to follow the rows that it looks up, or {@link LoadHeader#NONE} if it needs its timestamps. */
    private long delayMs(String topic, Set<String> earlier) {
        boolean isTable = tables.contains(topic);
        if (!rows.contains(topic)
                || copies.contains(topic)
                || (!isTable && paths.passed(topic).stream().anyMatch(Step::hasWindows))) {
            return LoadHeader.NONE;
        }
        long delayMs = 0;
        for (Step input : isTable ? List.<Step>of() : paths.lookedUp(topic)) {
            long otherMs = earlier.stream()
                    .filter(other -> input.reads(other) && (input.readsTable() || !tables.contains(other)))
                    .filter(other -> ranks.getOrDefault(other, 0L) > ranks.getOrDefault(topic, 0L))
                    .mapToLong(other -> delayMs(other, earlier))
                    .min()
                    .orElse(LoadHeader.NONE);
            if (otherMs == LoadHeader.NONE) {
                return otherMs;
            }
            // At equal times, tables precede streams.
            delayMs = Math.max(delayMs, input.readsTable() ? otherMs : otherMs + 1);
        }
        return delayMs;
    }
}
