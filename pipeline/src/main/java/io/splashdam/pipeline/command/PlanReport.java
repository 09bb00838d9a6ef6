package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;

/** Prints the result of {@code run --plan}. */
public record PlanReport(PrintStream out, boolean isJson) {
    private record Tasks(String application, int maxInstances, List<PipelinePlan.Stage> stages, List<String> findings) {
        Tasks(PipelinePlan.Tasks tasks) {
            this(tasks.application(), tasks.maxInstances(), tasks.stages(), tasks.findings());
        }
    }

    /** Prints the plan, and then throws its refusal. */
    void print(PipelinePlan plan) {
        if (!isJson) {
            plan.applications().forEach(each -> out.println(each.text()));
        }
        List<PipelinePlan.State> rows = plan.states();
        if (isJson) {
            out.println(Json.line(
                    Stream.concat(rows.stream(), plan.applications().stream().map(Tasks::new))
                            .toList()));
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
        if (plan.refusal() != null) {
            throw plan.refusal();
        }
    }
}
