package io.splashdam.app.run;

import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command line of {@code splashdam accept}. */
@Command(
        name = "accept",
        sortOptions = false,
        customSynopsis = "splashdam accept FILE (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]",
        description = {
            "Keep the results of a pipeline although a recalculation would change them.",
            "Later runs no longer report that, and the corrected lines of a file are ignored.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam accept quakes.properties --embedded data",
            "  splashdam accept --bootstrap broker:9092 -o json quakes.properties"
        })
public final class AcceptCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private FileOptions pipeline = new FileOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Creates the command. */
    public AcceptCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        pipeline.run(terminal, runner -> runner.accept(terminal, output.isJson()));
        return ExitCode.OK.number();
    }
}
