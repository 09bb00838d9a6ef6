package io.splashdam.app.run;

import io.splashdam.connect.pipeline.PipelineParts;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.engine.changes.StateChange;
import io.splashdam.streams.engine.changes.StatePlan;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints the result of {@code run --plan}. */
record PlanReport(PrintStream out, boolean isJson) {
    private record Row(
            String application, String name, String state, String outcome, boolean conflict, String problem) {}

    private record Tasks(
            String application, int maxInstances, List<ExecutionPlan.Stage> stages, List<String> findings) {
        Tasks(ExecutionPlan plan) {
            this(plan.semantics().applicationId(), plan.maxInstances(), plan.stages(), plan.findings());
        }
    }

    /** @throws CommandFailure if there is a conflict */
    void print(PipelineParts parts, List<StartPreview> previews) {
        List<ExecutionPlan> plans = previews.stream().map(StartPreview::plan).toList();
        if (!isJson) {
            plans.forEach(plan -> out.println(plan.explain()));
        }
        List<Row> rows = previews.stream()
                .map(StartPreview::state)
                .flatMap(plan -> plan.changes().stream().map(change -> row(plan, change)))
                .toList();
        if (isJson) {
            out.println(Json.line(
                    Stream.concat(rows.stream(), plans.stream().map(Tasks::new)).toList()));
        } else if (rows.isEmpty()) {
            out.println("There is no state.");
        } else {
            Table table = new Table("APPLICATION", "STATE", "OUTCOME", "CONFLICT");
            rows.forEach(row -> table.row(
                    row.application(),
                    row.state(),
                    row.outcome(),
                    row.conflict() ? "yes" : row.problem().isEmpty() ? "" : "accepted"));
            table.print(out);
        }
        throwConflicts(parts, previews);
        previews.forEach(StartPreview::verify);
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
            throw CommandFailure.conflicts(conflicts);
        }
    }

    private static Row row(StatePlan plan, StateChange change) {
        String outcome = change.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new Row(
                plan.applicationId(),
                change.name(),
                change.label(),
                outcome,
                plan.conflicts().contains(change),
                change.problem());
    }
}
