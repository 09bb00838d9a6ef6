package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.internal.recalculate.Refusals;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import io.splashdam.shell.Words;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Prints the result of {@code plan}. */
public record PlanReport(PrintStream out, boolean isJson) {
    private static final int MAX_SHOWN_SKIPS = 10;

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

    private record Document(
            String answer,
            boolean isRefused,
            boolean isRecalculatedAtStart,
            Recalculation recalculation,
            List<Tasks> applications,
            List<PipelinePlan.State> states,
            PipelinePlan.Storage storage,
            List<PipelinePlan.Skip> skips) {
        Document(PipelinePlan plan) {
            this(
                    plan.answer(),
                    plan.refusal() != null,
                    plan.isRecalculatedAtStart(),
                    plan.recalculation(),
                    plan.applications().stream().map(Tasks::new).toList(),
                    plan.states(),
                    plan.storage(),
                    plan.skips());
        }
    }

    /** Prints the details and then the answer, and throws the refusal of the plan. */
    void print(PipelinePlan plan) {
        if (isJson) {
            out.println(Json.line(new Document(plan)));
        } else {
            plan.applications().forEach(each -> out.println(each.text()));
            printStates(plan);
            printStorage(plan);
            printSkips(plan.skips());
            printRecalculation(plan.recalculation());
            printAnswer(plan);
        }
        if (plan.refusal() != null) {
            throw plan.refusal();
        }
    }

    private void printAnswer(PipelinePlan plan) {
        out.println();
        out.println(Printable.lines(plan.answer()));
        Recalculation recalculation = plan.recalculation();
        if (recalculation.steps().isEmpty()) {
            return;
        }
        if (recalculation.parts().stream().anyMatch(part -> part.startsWith("app."))) {
            out.println("To see first which results would change, use " + PipelineRemedies.PREVIEW + ".");
        }
        if (plan.isRecalculatedAtStart()) {
            out.println("A service does that only with " + PipelineRemedies.recalculate(true) + ".");
        } else if (plan.refusal() == null) {
            out.println(Refusals.answers(List.of(), recalculation.obstacles()) + ".");
        }
    }

    private void printRecalculation(Recalculation recalculation) {
        if (recalculation.steps().isEmpty()) {
            return;
        }
        out.println();
        out.println("A recalculation has these steps:");
        Table table = new Table("ACTION", "PART", "DETAIL");
        recalculation.steps().forEach(step -> table.row(step.action(), step.name(), step.detail()));
        table.print(out);
        recalculation.obstacles().forEach(each -> out.println(Printable.line("obstacle " + each)));
    }

    private void printStates(PipelinePlan plan) {
        if (plan.states().isEmpty()) {
            // A plan that begins with a recalculation has no rows, because the state is about to be deleted.
            out.print(plan.recalculation().steps().isEmpty() ? "There is no state.\n" : "");
            return;
        }
        Table table = new Table("APPLICATION", "STATE", "OUTCOME", "CONFLICT");
        for (PipelinePlan.State row : plan.states()) {
            String conflict = row.conflict() ? "yes" : row.problem().isEmpty() ? "" : "allowed";
            table.row(row.application(), row.state(), row.outcome(), conflict);
        }
        table.print(out);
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

    private void printSkips(List<PipelinePlan.Skip> skips) {
        if (skips.isEmpty()) {
            return;
        }
        out.println(Words.count(skips.size(), "record") + " may be skipped:");
        // Whoever can write a record chooses a part of its error.
        skips.stream()
                .limit(MAX_SHOWN_SKIPS)
                .forEach(skip -> out.println("  " + skip.part() + ": " + Printable.line(skip.error())));
        if (skips.size() > MAX_SHOWN_SKIPS) {
            out.println("  -o json lists all");
        }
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
}
