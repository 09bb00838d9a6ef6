package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.PipelinePlan.State;
import io.splashdam.pipeline.PipelinePlan.Storage;
import io.splashdam.pipeline.PipelinePlan.Tasks;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.errors.StreamsException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Combines what each application would do at a start to a {@link PipelinePlan}. */
final class PlanPreview {
    private PlanPreview() {}

    static PipelinePlan of(PipelineInstance instance, List<StartPreview> previews) {
        PartGraph parts = instance.definition().graph();
        List<Tasks> tasks =
                previews.stream().map(preview -> tasks(instance, preview)).toList();
        List<State> states = previews.stream().flatMap(PlanPreview::states).toList();
        try {
            throwConflicts(parts, previews, Remedy.RECALCULATE);
            previews.forEach(StartPreview::verify);
            return new PipelinePlan(tasks, states, Recalculation.NONE, false, Storage.NONE, List.of(), null);
        } catch (StreamsException e) {
            return new PipelinePlan(
                    tasks, states, Recalculation.NONE, false, Storage.NONE, List.of(), Failures.convert(e));
        }
    }

    /** Describes the tasks after the rescale with which the start would begin, if there is one. */
    private static Tasks tasks(PipelineInstance instance, StartPreview preview) {
        String id = preview.applicationId();
        PartGraph parts = instance.definition().graph();
        int count = TasksForThreads.of(instance, parts.applications().get(parts.indexOf(id)))
                .orElse(1);
        if (count == 1) {
            return tasks(id, preview.tasks(), List.of());
        }
        try {
            return tasks(
                    id,
                    StartPreview.tasksAfter(instance.app(id).rescale(count, Set.of())),
                    List.of("The next start first spreads its state over " + count
                            + " tasks, because it has several threads now. That copies the state."));
        } catch (StreamsException e) {
            return tasks(
                    id,
                    preview.tasks(),
                    List.of("The next start cannot spread its state over more tasks: " + e.getMessage()));
        }
    }

    private static Tasks tasks(String id, StartPreview.Tasks plan, List<String> notes) {
        List<PipelinePlan.Stage> stages = plan.stages().stream()
                .map(it -> new PipelinePlan.Stage(
                        it.id(), it.tasks(), it.reads(), it.inserted(), it.calls(), it.writes(), it.costs()))
                .toList();
        return new Tasks(
                id,
                plan.maxInstances(),
                plan.threads(),
                plan.workingThreads(),
                stages,
                Stream.concat(plan.findings().stream(), notes.stream()).toList(),
                plan.text() + notes.stream().map(note -> "  " + note + "\n").collect(Collectors.joining()));
    }

    static void throwConflicts(PartGraph parts, List<StartPreview> previews, Remedy remedy) {
        String conflicts = explainConflicts(parts, previews, remedy);
        if (!conflicts.isEmpty()) {
            throw Failures.convert(new StartFailure(StartFailure.Kind.CHANGED_STATE, conflicts));
        }
    }

    /** Explains the conflicts of all applications, with the keys that the pipeline needs. Returns an empty text if there are none. */
    static String explainConflicts(PartGraph parts, List<StartPreview> previews, Remedy remedy) {
        String recalculate = "To replay the log with the new topology, use " + remedy + ".";
        return IntStream.range(0, previews.size())
                .filter(index -> previews.get(index).hasConflicts())
                .mapToObj(index -> {
                    String prefix = previews.size() == 1
                            ? ""
                            : "app." + parts.applications().get(index).name() + ".";
                    return previews.get(index).explainConflicts(prefix, recalculate);
                })
                .collect(Collectors.joining("\n"));
    }

    private static Stream<State> states(StartPreview preview) {
        return preview.changes().stream()
                .map(it -> new State(
                        preview.applicationId(), it.name(), it.label(), it.outcome(), it.isConflict(), it.problem()));
    }
}
