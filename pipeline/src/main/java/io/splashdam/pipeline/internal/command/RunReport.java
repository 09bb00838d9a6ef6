package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import java.io.PrintStream;
import java.util.List;

/**
 * Prints the summary of a run to standard output, and its progress to standard error.
 * Called by the main thread, and for the progress by one other thread.
 *
 * @param showsAddresses true if the run is a service or opens a port
 * @param looks prints the records of steps before the summary
 */
record RunReport(Terminal terminal, boolean isJson, boolean showsAddresses, LookPrinter looks) {
    /** Creates a report without the records of steps. */
    RunReport(Terminal terminal, boolean isJson, boolean showsAddresses) {
        this(terminal, isJson, showsAddresses, new LookPrinter(List.of(), terminal, isJson));
    }

    /** Receives the line {@code running} with the addresses, before records flow. */
    void onOpen(String line) {
        if (showsAddresses) {
            // Scripts wait for this line on standard output.
            PrintStream stream = isJson ? terminal.err() : terminal.out();
            stream.println(line);
            stream.flush();
        }
    }

    /** Receives a line from time to time during a long run. */
    void onProgress(String line) {
        terminal.err().println(Printable.line(line));
    }

    /**
     * Called after the last commit, unless a part has failed.
     *
     * @param dropped a line for each operator and cause of late or lost records that the table of steps does not count
     */
    void onEnd(PipelineSummary summary, List<String> dropped) {
        if (isJson) {
            terminal.out().println(Json.line(summary));
        } else {
            terminal.out().print(summary);
            dropped.stream().map(Printable::line).forEach(terminal.out()::println);
        }
        terminal.out().flush();
        if (summary.losses().isEmpty()
                && summary.differences().stream().anyMatch(each -> each.kind() != Difference.Kind.CHANGED)) {
            terminal.err().println("`plan` shows how to repair that.");
        }
    }

    /** Called after a bounded run that has left its last windows open. Closing them is useful only if results wait for that. */
    void onWindowsKept(PipelineSummary summary) {
        if (!summary.waiting().isEmpty()) {
            terminal.err()
                    .println("The waiting results follow in a later run."
                            + " If no more input will come, write them now with --close-windows,"
                            + " which closes their windows permanently.");
        }
    }
}
