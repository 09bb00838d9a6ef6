package io.splashdam.perf;

import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.report.HtmlReport;
import io.splashdam.perf.compare.report.MarkdownReport;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options that save the report of {@code perf compare}, and writes these files. */
final class ReportFiles {
    @Option(names = "--report", paramLabel = "FILE", description = "Write the report with plots as one HTML file.")
    private @Nullable Path html;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the values of all turns as JSON.")
    private @Nullable Path json;

    @Option(names = "--markdown", paramLabel = "FILE", description = "Write the table as Markdown.")
    private @Nullable Path markdown;

    /** Fails now, instead of after the measurements, if a file cannot be written. */
    void validate() {
        requireWritable("--report", html);
        requireWritable("--json", json);
        requireWritable("--markdown", markdown);
    }

    private static void requireWritable(String option, @Nullable Path file) {
        if (file == null) {
            return;
        }
        Path target = Files.exists(file) ? file : file.toAbsolutePath().getParent();
        if (target == null || Files.isDirectory(file) || !Files.isWritable(target)) {
            throw CommandFailure.usage(
                    option + " " + file + " cannot be written", "name a file in a writable directory that exists");
        }
    }

    void write(Report report) {
        write(json, () -> Json.line(report) + "\n");
        write(html, () -> HtmlReport.render(report));
        write(markdown, () -> MarkdownReport.render(report));
    }

    private static void write(@Nullable Path file, Supplier<String> text) {
        try {
            if (file != null) {
                Files.writeString(file, text.get());
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write " + file + " (" + e + ")", "check the disk");
        }
    }
}
