package io.splashdam.app.run;

import io.splashdam.pipeline.command.CloseWindowsOption;
import io.splashdam.pipeline.command.RecalculateFlags;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command line of {@code splashdam recalculate}. */
@Command(
        name = "recalculate",
        sortOptions = false,
        customSynopsis = "splashdam recalculate FILE (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]",
        description = {
            "Replay the log of a stopped pipeline with its present code.",
            "Calculates the changed parts and all behind them again, processes all input, and then replaces the pipeline's own"
                    + " tables and files. `splashdam run FILE --plan` shows the steps. Fails with 5 if something would be lost"
                    + " or repeated.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam recalculate quakes.properties --embedded data",
            "  splashdam recalculate --all --resend alerts --bootstrap broker:9092 quakes.properties"
        })
public final class RecalculateCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private RecalculateFlags flags = new RecalculateFlags();

    @Mixin
    private CloseWindowsOption windows = new CloseWindowsOption();

    @Mixin
    private FileOptions pipeline = new FileOptions();

    /** Creates the command. */
    public RecalculateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        pipeline.run(terminal, runner -> runner.recalculate(flags, windows.goal(), new RunLines(terminal.out(), true)));
        return ExitCode.OK.number();
    }
}
