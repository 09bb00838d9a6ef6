package io.splashdam.pipeline;

import io.splashdam.broker.console.StepReport;
import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.PipelineSummary.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the steps of a {@link PipelineSummary} for people. */
final class StepTable {
    private StepTable() {}

    static String of(List<Step> steps, boolean namesApplications) {
        List<List<String>> rows = new ArrayList<>();
        StringBuilder notes = new StringBuilder();
        for (Step step : steps) {
            String label =
                    (namesApplications ? step.application() + ": " : "") + StepReport.label(step.name(), step.line());
            String why = StepReport.explain(step.added(), step.reasons(), step.notes());
            if (!why.isEmpty()) {
                rows.add(List.of(label, Long.toString(step.in()), Long.toString(step.out()), why));
            }
            if (!why.isEmpty() || !step.warning().isEmpty()) {
                notes.append(note(label, step));
            }
        }
        if (rows.isEmpty()) {
            return notes.toString();
        }
        rows.add(0, List.of("STEP", "IN", "OUT", "WHY"));
        return Columns.aligned(rows, column -> column == 1 || column == 2) + notes;
    }

    private static String note(String label, Step step) {
        if (!step.warning().isEmpty()) {
            return step.warning()
                    .lines()
                    .map(line -> "warning: " + label + " " + line + "\n")
                    .collect(Collectors.joining());
        }
        return examples(label, "left", step.unmatchedLeftKeys()) + examples(label, "right", step.unmatchedRightKeys());
    }

    private static String examples(String label, String side, List<String> keys) {
        return keys.isEmpty()
                ? ""
                : label + " has found no partner for some keys of its " + side + " side, such as "
                        + Printable.line(String.join(", ", keys)) + "\n";
    }
}
