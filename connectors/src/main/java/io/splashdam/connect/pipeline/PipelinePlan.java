package io.splashdam.connect.pipeline;

import io.splashdam.connect.PipelineException;
import io.splashdam.connect.PipelineException.Reason;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.engine.changes.StateChange;
import io.splashdam.streams.engine.changes.StatePlan;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.errors.StreamsException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes what a start of a pipeline would do, as {@code splashdam run --plan} does. Immutable.
 *
 * @param applications the stages and tasks of each application
 * @param states what happens to each store, and to each repartition topic that exists
 * @param refusal what a start would throw, or null if it would succeed
 */
public record PipelinePlan(
        List<Tasks> applications,
        List<State> states,
        @Nullable RuntimeException refusal) {
    /**
     * Describes how the application with the id {@code application} runs.
     *
     * @param findings the planner's warnings
     * @param text all this in several lines
     */
    public record Tasks(String application, int maxInstances, List<Stage> stages, List<String> findings, String text) {}

    /**
     * Describes a sub-topology.
     *
     * @param inserted the reason for each topic that the planner has inserted
     * @param costs names the operators that need each update of a table, or convert each value
     */
    public record Stage(
            int id,
            int tasks,
            List<String> reads,
            Map<String, String> inserted,
            List<String> calls,
            List<String> writes,
            List<String> costs) {}

    /**
     * Describes what happens to the store or topic {@code name}, which messages call {@code state}.
     *
     * @param outcome {@code kept}, {@code new}, {@code filled}, {@code changed} or {@code given up}
     * @param conflict true if there is a problem that {@code state.changes.accept} does not confirm
     * @param problem why results can become wrong; or empty
     */
    public record State(
            String application, String name, String state, String outcome, boolean conflict, String problem) {}

    static PipelinePlan of(PipelineParts parts, List<StartPreview> previews) {
        List<Tasks> tasks = previews.stream().map(each -> tasks(each.plan())).toList();
        List<State> states = previews.stream()
                .map(StartPreview::state)
                .flatMap(plan -> plan.changes().stream().map(change -> state(plan, change)))
                .toList();
        try {
            throwConflicts(parts, previews);
            previews.forEach(StartPreview::verify);
            return new PipelinePlan(tasks, states, null);
        } catch (StreamsException e) {
            return new PipelinePlan(tasks, states, PipelineRun.failure(e));
        }
    }

    private static Tasks tasks(ExecutionPlan plan) {
        List<Stage> stages = plan.stages().stream()
                .map(it ->
                        new Stage(it.id(), it.tasks(), it.reads(), it.inserted(), it.calls(), it.writes(), it.costs()))
                .toList();
        return new Tasks(
                plan.semantics().applicationId(), plan.maxInstances(), stages, plan.findings(), plan.explain());
    }

    /** Explains the conflicts of all applications, if there are any, with the keys that the pipeline's file needs. */
    static void throwConflicts(PipelineParts parts, List<StartPreview> previews) {
        List<StatePlan> plans = previews.stream().map(StartPreview::state).toList();
        String conflicts = IntStream.range(0, plans.size())
                .filter(index -> !plans.get(index).conflicts().isEmpty())
                .mapToObj(index -> plans.get(index)
                        .explanation(
                                plans.size() == 1
                                        ? ""
                                        : "app."
                                                + parts.applications()
                                                        .get(index)
                                                        .name() + "."))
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

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        applications.forEach(each -> text.append(each.text() + "\n"));
        states.forEach(each -> text.append(each.application() + ": " + each.state() + ": " + each.outcome() + "\n"));
        return text + (refusal == null ? "" : refusal.getMessage() + "\n");
    }
}
