package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.PipelinePlan.State;
import io.splashdam.pipeline.PipelinePlan.Storage;
import io.splashdam.pipeline.PipelinePlan.Tasks;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.state.remedy.Remedy;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.engine.changes.StateChange;
import io.splashdam.streams.engine.changes.StatePlan;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.errors.StreamsException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Combines what each application would do at a start to a {@link PipelinePlan}. */
final class PlanPreview {
    private PlanPreview() {}

    static PipelinePlan of(PartGraph parts, List<StartPreview> previews) {
        List<Tasks> tasks = previews.stream().map(each -> tasks(each.plan())).toList();
        List<State> states = previews.stream()
                .map(StartPreview::state)
                .flatMap(plan -> plan.changes().stream().map(change -> state(plan, change)))
                .toList();
        try {
            throwConflicts(parts, previews, Remedy.RECALCULATE);
            previews.forEach(StartPreview::verify);
            return new PipelinePlan(tasks, states, Recalculation.NONE, false, Storage.NONE, null);
        } catch (StreamsException e) {
            return new PipelinePlan(tasks, states, Recalculation.NONE, false, Storage.NONE, Failures.convert(e));
        }
    }

    private static Tasks tasks(ExecutionPlan plan) {
        List<PipelinePlan.Stage> stages = plan.stages().stream()
                .map(it -> new PipelinePlan.Stage(
                        it.id(), it.tasks(), it.reads(), it.inserted(), it.calls(), it.writes(), it.costs()))
                .toList();
        return new Tasks(
                plan.semantics().applicationId(),
                plan.maxInstances(),
                plan.threads().setting().count(),
                plan.threads().working(),
                stages,
                plan.findings(),
                plan.explain());
    }

    /** Explains the conflicts of all applications, if there are any, with the keys that the pipeline's file needs. */
    static void throwConflicts(PartGraph parts, List<StartPreview> previews, Remedy remedy) {
        List<StatePlan> plans = previews.stream().map(StartPreview::state).toList();
        String recalculate = "To replay the log with the new topology, use " + remedy + ".\n";
        String conflicts = IntStream.range(0, plans.size())
                .filter(index -> !plans.get(index).conflicts().isEmpty())
                .mapToObj(index -> plans.get(index)
                        .explanation(
                                plans.size() == 1
                                        ? ""
                                        : "app."
                                                + parts.applications()
                                                        .get(index)
                                                        .name() + ".",
                                recalculate))
                .collect(Collectors.joining("\n"));
        if (!conflicts.isEmpty()) {
            throw new PipelineException(Reason.CONFLICT, conflicts);
        }
    }

    private static State state(StatePlan plan, StateChange change) {
        String outcome = change.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new State(
                plan.applicationId(),
                change.name(),
                change.label(),
                outcome,
                plan.conflicts().contains(change),
                change.problem());
    }
}
