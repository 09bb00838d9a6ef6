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
            "Keep the results of a pipeline although they differ from those of a fresh run.",
            "Later runs no longer report that, and an edited file continues at its present end.",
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
