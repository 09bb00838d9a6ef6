package io.splashdam.pipeline.command;

import io.splashdam.pipeline.Difference;
import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import java.io.PrintStream;

/**
 * Prints the summary of a program's run to standard output, and its progress to standard error.
 *
 * @param showsAddresses true if the run is a service or opens a port
 */
record ProgramReport(Terminal terminal, boolean isJson, boolean showsAddresses) implements RunReport {
    @Override
    public void onOpen(String line) {
        if (showsAddresses) {
            // Scripts wait for this line on standard output, as with `splashdam run`.
            PrintStream stream = isJson ? terminal.err() : terminal.out();
            stream.println(line);
            stream.flush();
        }
    }

    @Override
    public void onProgress(String line) {
        terminal.err().println(line);
    }

    @Override
    public void onEnd(Result result) {
        if (isJson) {
            terminal.out().println(Json.line(result.summary()));
        } else {
            terminal.out().print(result.summary());
            result.dropped().forEach(terminal.out()::println);
        }
        terminal.out().flush();
        if (result.summary().losses().isEmpty()
                && result.summary().differences().stream().anyMatch(each -> each.kind() != Difference.Kind.CHANGED)) {
            terminal.err().println("`plan` shows how a recalculation would repair that.");
        }
    }
}
