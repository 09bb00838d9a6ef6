package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.console.StepReason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import java.util.List;
import java.util.Optional;

/**
 * Records for each mirrored table whether an event may have lacked a row, and where the topic of the table ended at that time. The
 * entry is written before a run, so that a kill cannot hide such an event. A bounded run withdraws it if it has counted none.
 * Used by one thread.
 */
final class UnmatchedEvents {

    /** Named by the topic of the table. */
    private static final RecordType<Ends> TYPE = RecordType.of("unmatched", Ends.class);

    private record Ends(List<Long> offsets) {}

    /** The tables whose entry stems from this run. */
    private final List<InputTopic> tables;

    private UnmatchedEvents(List<InputTopic> tables) {
        this.tables = tables;
    }

    /** Must be called after the topics have been created, and before any record flows. */
    static UnmatchedEvents beforeRun(List<String> mirroredTables, PipelineInstance instance) {
        var cluster = new Cluster(instance.logClient());
        List<InputTopic> tables = mirroredTables.stream()
                .map(name -> new InputTopic(cluster, instance.definition().id(), name))
                .filter(table -> endsAtFirst(table).isEmpty())
                .toList();
        tables.forEach(UnmatchedEvents::recordEnds);
        return new UnmatchedEvents(tables);
    }

    /** Called when a run has reached the end of its input. Its rows have preceded all its events. */
    void afterRun(List<PipelineSummary.Step> steps) {
        boolean hasUnmatched = steps.stream()
                .anyMatch(step -> step.reasons().containsKey(StepReason.NO_PARTNER.id())
                        || step.notes().containsKey(StepReason.KEPT_NO_PARTNER.id()));
        tables.forEach(hasUnmatched ? UnmatchedEvents::recordEnds : UnmatchedEvents::forget);
    }

    /** Returns the end offsets that a table had when the first event may have lacked a row, or nothing if none has. */
    static Optional<List<Long>> endsAtFirst(InputTopic table) {
        return table.records().get(TYPE, table.name()).map(Ends::offsets);
    }

    /** Called when the events are about to be joined again with the present rows. */
    static void forget(InputTopic table) {
        table.records().delete(TYPE, table.name());
    }

    private static void recordEnds(InputTopic table) {
        table.records().put(TYPE, table.name(), new Ends(table.cluster().ends(table.name())));
    }
}
