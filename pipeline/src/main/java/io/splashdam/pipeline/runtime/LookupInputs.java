package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.runtime.RecordPaths.Step;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the inputs whose order a replay has to repeat: the rows without event times, and the events that look them up. Immutable. */
final class LookupInputs {
    /** The topics of rows that sources, plugins or producers write. */
    final Set<String> rows = new TreeSet<>();

    /** The topics of rows that only producers write. Their records have no logical time. */
    final Set<String> ofProducers = new TreeSet<>();

    final Set<String> events = new TreeSet<>();

    /** True if these records reach a join in another application. The positions in the topics between them outlast a replay of the join. */
    final boolean isChained;

    /** True if the events also look up an unversioned table with event times, so that they must keep their place in time. */
    final boolean needsEventTimes;

    private final PartGraph parts;
    private final RecordPaths paths;

    LookupInputs(PartGraph parts, LoadPlan plan) {
        this.parts = parts;
        this.paths = plan.paths;
        Set<String> timedTables = new TreeSet<>();
        for (String topic : parts.topicsRead()) {
            if (!paths.isLookedUp(topic)) {
                continue;
            }
            if (plan.rows.contains(topic)) {
                rows.add(topic);
            } else if (paths.passed(topic).stream().anyMatch(Step::keepsVersions)) {
                // A versioned table gives each event the row of its time in any order.
                continue;
            } else if (paths.passed(topic).stream().anyMatch(Step::hasEventTime)) {
                timedTables.add(topic);
            } else if (!plan.written.contains(topic) && !isOutput(topic)) {
                ofProducers.add(topic);
            }
        }
        rows.addAll(ofProducers);
        parts.topicsRead().stream()
                .filter(topic -> !rows.contains(topic) && looksUp(topic, rows))
                .filter(topic -> hasEventTime(topic) || !isOutput(topic))
                .forEach(events::add);
        needsEventTimes = events.stream().anyMatch(topic -> looksUp(topic, timedTables));
        isChained = Stream.concat(rows.stream(), events.stream())
                .anyMatch(topic -> isOutput(topic) || paths.isJoinedByAnotherApplication(topic));
    }

    private boolean looksUp(String topic, Set<String> tables) {
        return tables.stream().anyMatch(table -> !table.equals(topic) && paths.isLookedUp(table, topic));
    }

    boolean hasEventTime(String topic) {
        return paths.readers(topic).anyMatch(Step::hasEventTime);
    }

    /** Returns true if the rows of a topic can get an earlier time, because they neither look up rows nor pass windows. */
    boolean onlyFillsTables(String topic) {
        return paths.readers(topic).allMatch(Step::readsTable)
                || paths.passed(topic).stream().noneMatch(step -> step.mayJoin() || step.closesByTime());
    }

    /** Returns the topic itself, or the inputs of the pipeline from which an application derives it. */
    List<String> origins(String topic) {
        if (!isOutput(topic)) {
            return List.of(topic);
        }
        return parts.topicsRead().stream()
                .filter(input ->
                        !isOutput(input) && paths.passed(input).stream().anyMatch(step -> step.reads(topic)))
                .sorted()
                .toList();
    }

    private boolean isOutput(String topic) {
        return LoadPlan.isOutput(parts, topic);
    }
}
