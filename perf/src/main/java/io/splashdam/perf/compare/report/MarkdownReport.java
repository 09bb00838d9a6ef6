package io.splashdam.perf.compare.report;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a report as a Markdown table, followed by the settings of each workload and the warnings. */
public final class MarkdownReport {
    private MarkdownReport() {}

    /** Returns the Markdown text. */
    public static String render(Report report) {
        var wording = new Wording(report);
        List<String> lines = new ArrayList<>();
        lines.add(wording.conditions() + " Machine: " + wording.machine() + ".");
        lines.addAll(List.of("", "    " + report.run().command(), ""));
        lines.add(row("workload", "durability", "figure", wording.ourName(), wording.otherName(), "ratio", "better"));
        lines.add("|---|---|---|---:|---:|---:|---|");
        report.results().forEach(result -> addRows(lines, wording, result));
        lines.addAll(List.of("", wording.summary(), ""));
        for (Result result : report.results()) {
            if (!result.figures().isEmpty()) {
                lines.add("- **" + Wording.title(result) + ".** " + String.join(" ", wording.setup(result)));
            }
        }
        new Notes(report).warnings().forEach(warning -> lines.addAll(List.of("", warning)));
        return String.join("\n", lines) + "\n";
    }

    private static void addRows(List<String> lines, Wording wording, Result result) {
        String title = Wording.title(result);
        String durability = result.splashdam().durability().isEmpty()
                ? ""
                : result.splashdam().durability() + " / " + result.other().durability();
        if (result.figures().isEmpty()) {
            lines.add(row(title, "", Wording.problem(result).orElse(""), "", "", "", ""));
        }
        for (Figure figure : result.figures()) {
            lines.add(row(
                    title,
                    durability,
                    Wording.figure(result, figure),
                    Wording.median(figure.splashdam()),
                    Wording.median(figure.other()),
                    Wording.ratio(figure) + " " + Wording.range(figure),
                    wording.verdict(figure)));
            title = "";
        }
    }

    private static String row(String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.strip().replace("|", "\\|").replace('\n', ' '))
                .collect(Collectors.joining(" | ", "| ", " |"));
    }
}
