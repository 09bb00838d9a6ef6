package io.splashdam.app.run;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import io.splashdam.streams.engine.changes.StateChange;
import io.splashdam.streams.engine.changes.StatePlan;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Prints the result of {@code run --plan}. */
record PlanReport(PrintStream out, boolean isJson) {
    private record Row(String application, String name, String state, String outcome, boolean conflict, String problem) {}

    /** @throws CommandFailure if there is a conflict */
    void print(List<StatePlan> plans) {
        List<Row> rows = plans.stream().flatMap(plan -> plan.changes().stream().map(change -> row(plan, change))).toList();
        if (isJson) {
            out.println(Json.line(rows));
        } else if (rows.isEmpty()) {
            out.println("There is no state.");
        } else {
            Table table = new Table("APPLICATION", "STATE", "OUTCOME", "CONFLICT");
            rows.forEach(row -> table.row(row.application(), row.state(), row.outcome(), row.conflict() ? "yes" : row.problem().isEmpty() ? "" : "accepted"));
            table.print(out);
        }
        String conflicts = plans.stream().filter(plan -> !plan.conflicts().isEmpty()).map(StatePlan::explanation).collect(Collectors.joining("\n"));
        if (!conflicts.isEmpty()) {
            throw CommandFailure.conflicts(conflicts);
        }
    }

    private static Row row(StatePlan plan, StateChange change) {
        String outcome = change.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new Row(plan.applicationId(), change.name(), change.label(), outcome, plan.conflicts().contains(change), change.problem());
    }
}
