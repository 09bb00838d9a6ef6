package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.recalculate.Refusals;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import io.splashdam.shell.Words;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Prints the result of {@code run --plan}. */
public record PlanReport(PrintStream out, boolean isJson) {
    private record Tasks(
            String application,
            int maxInstances,
            int threads,
            int workingThreads,
            List<PipelinePlan.Stage> stages,
            List<String> findings) {
        Tasks(PipelinePlan.Tasks tasks) {
            this(
                    tasks.application(),
                    tasks.maxInstances(),
                    tasks.threads(),
                    tasks.workingThreads(),
                    tasks.stages(),
                    tasks.findings());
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
                    Stream.of(rows.stream(), plan.applications().stream().map(Tasks::new), changes(plan), storage(plan))
                            .flatMap(each -> each)
                            .toList()));
        } else if (rows.isEmpty()) {
            // A plan that begins with a recalculation has no rows, because the state is about to be deleted.
            out.print(plan.recalculation().steps().isEmpty() ? "There is no state.\n" : "");
        } else {
            Table table = new Table("APPLICATION", "STATE", "OUTCOME", "CONFLICT");
            rows.forEach(row -> table.row(
                    row.application(),
                    row.state(),
                    row.outcome(),
                    row.conflict() ? "yes" : row.problem().isEmpty() ? "" : "allowed"));
            table.print(out);
        }
        if (!isJson) {
            printStorage(plan);
            printRecalculation(plan);
        }
        if (plan.refusal() != null) {
            throw plan.refusal();
        }
    }

    private static Stream<Recalculation> changes(PipelinePlan plan) {
        return Stream.of(plan.recalculation())
                .filter(each -> !each.differences().isEmpty());
    }

    private static Stream<PipelinePlan.Storage> storage(PipelinePlan plan) {
        return Stream.of(plan.storage()).filter(each -> !each.inputs().isEmpty());
    }

    private void printStorage(PipelinePlan plan) {
        PipelinePlan.Storage storage = plan.storage();
        if (storage.inputs().isEmpty()) {
            return;
        }
        Table table = new Table("INPUT", "RECORDS", "SIZE", "PER DAY", "KEPT");
        storage.inputs()
                .forEach(input -> table.row(
                        input.topic(),
                        input.size().records(),
                        bytes(input.size().bytes()),
                        bytes(input.bytesPerDay()),
                        kept(input.keptMs())));
        table.print(out);
        PipelinePlan.Size replayed = storage.replayed();
        out.println((plan.recalculation().steps().isEmpty() ? "A recalculation of everything" : "The recalculation")
                + " reads about " + Words.count(replayed.records(), "record")
                + (replayed.bytes() < 0 ? "" : " (" + Words.bytes(replayed.bytes()) + ")") + " from the log.");
        storage.findings().forEach(each -> out.println(each + "."));
    }

    private static String bytes(long bytes) {
        return bytes < 0 ? "-" : Words.bytes(bytes);
    }

    private static String kept(long ms) {
        Duration time = Duration.ofMillis(ms);
        if (ms <= 0) {
            return ms < 0 ? "forever" : "the last row of each key";
        }
        return time.toDays() > 1
                ? Words.count(time.toDays(), "day")
                : time.toString().substring(2).toLowerCase(Locale.ROOT);
    }

    private void printRecalculation(PipelinePlan plan) {
        Recalculation recalculation = plan.recalculation();
        if (recalculation.differences().isEmpty()) {
            return;
        }
        out.println("Changes since the results were calculated:");
        recalculation.differences().forEach(each -> out.println("  " + each));
        if (recalculation.steps().isEmpty()) {
            return;
        }
        out.println(
                plan.isRecalculatedAtStart() ? "The next run recalculates them:" : "A recalculation has these steps:");
        Table table = new Table("ACTION", "PART", "DETAIL");
        recalculation.steps().forEach(step -> table.row(step.action(), step.name(), step.detail()));
        table.print(out);
        recalculation.obstacles().forEach(each -> out.println("obstacle " + each));
        if (!plan.isRecalculatedAtStart() && plan.refusal() == null) {
            out.println(Refusals.answers(List.of(), recalculation.obstacles()) + ".");
        }
    }
}
