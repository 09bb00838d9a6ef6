package io.splashdam.perf.compare.report;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.shell.Table;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Locale;

/** Prints a report for a terminal: for each workload its settings, and then its rows of one common table. */
public final class TextReport {
    private TextReport() {}

    /** Prints a report. */
    public static void print(Report report, PrintStream out) {
        var wording = new Wording(report);
        Iterator<String> rows = rows(wording);
        out.println(wording.heading() + ". " + wording.conditions());
        out.println();
        out.println("    " + rows.next());
        for (Result result : report.results()) {
            out.println(result.workload() + ": " + Wording.title(result));
            result.figures().forEach(figure -> out.println("    " + rows.next()));
            Wording.problem(result).ifPresent(problem -> out.println("    " + problem));
            wording.setup(result).forEach(line -> out.println("    " + line));
            out.println();
        }
        out.println(wording.summary());
        new Notes(report).warnings().forEach(warning -> out.println("Note: " + warning));
    }

    private static Iterator<String> rows(Wording wording) {
        var table = new Table(
                "FIGURE",
                wording.ourName().toUpperCase(Locale.ROOT),
                wording.otherName().toUpperCase(Locale.ROOT),
                "RATIO (RANGE)",
                "BETTER");
        for (Result result : wording.report().results()) {
            for (Figure figure : result.figures()) {
                // Terminals without UTF-8 could not show these signs.
                String ratio = (Wording.ratio(figure) + " " + Wording.range(figure))
                        .replace('×', 'x')
                        .replace('–', '-');
                table.row(
                        Wording.figure(result, figure),
                        Wording.median(figure.splashdam()),
                        Wording.median(figure.other()),
                        ratio.strip(),
                        wording.verdict(figure));
            }
        }
        var bytes = new ByteArrayOutputStream();
        table.print(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8).lines().iterator();
    }
}
