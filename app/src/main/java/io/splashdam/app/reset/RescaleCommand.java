package io.splashdam.app.reset;

import io.splashdam.pipeline.command.RescaleFlags;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command line of {@code splashdam rescale}. */
@Command(
        name = "rescale",
        sortOptions = false,
        customSynopsis = "splashdam rescale FILE --tasks N (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]",
        description = {
            "Spread the state of a stopped pipeline over more tasks.",
            "Shows the steps, and takes them with --execute. The program, its file, its inputs and its outputs stay as they are.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam rescale quakes.properties --tasks 12 --embedded data",
            "  splashdam rescale --tasks 12 quakes.properties --bootstrap broker:9092 --application-id sums --execute"
        })
public final class RescaleCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The pipeline file of `splashdam run`.")
    private @Nullable Path file;

    @Mixin
    private RescaleFlags flags = new RescaleFlags();

    @Mixin
    private PipelineOptions pipeline = new PipelineOptions();

    /** Creates the command. */
    public RescaleCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (file == null) {
            throw CommandFailure.usage(
                    "FILE is needed, because the topology says where keys belong",
                    "write one with application.id, app and classpath, use the program's own `rescale`, or call Pipeline.rescale");
        }
        pipeline.run(terminal, file, flags);
        return ExitCode.OK.number();
    }
}
