package io.splashdam.perf;

import io.splashdam.shell.CommandShell;
import io.splashdam.shell.Terminal;
import java.util.List;
import picocli.CommandLine;

/** Runs {@code splashdam perf} in this JVM. */
final class PerfRun {
    private PerfRun() {}

    static int run(Terminal terminal, String... args) {
        CommandLine perf = PerfCommand.of(terminal, (coordinates, repository, cache) -> List.of())
                .setCommandName("splashdam perf");
        int exitCode = CommandShell.configure(perf, terminal).execute(args);
        terminal.out().flush();
        return exitCode;
    }
}
