package io.splashdam.app.reset;

import io.splashdam.pipeline.command.ResetFlags;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command line of {@code splashdam reset}. */
@Command(
        name = "reset",
        sortOptions = false,
        customSynopsis = {
            "splashdam reset FILE [--application-id ID] (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]",
            "       splashdam reset --application-id ID (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]"
        },
        description = {
            "Make a stopped pipeline or application forget its state and process its input again.",
            "Shows the steps, and takes them with --execute. With FILE, the topics that the applications write are"
                    + " emptied, and everything that reads them is reset too. Sources keep their positions and topics."
                    + " Tables and files of sinks are never changed; the notes say what you have to do.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam reset quakes.properties --embedded data",
            "  splashdam reset quakes.properties --embedded data --execute",
            "  splashdam reset quakes.properties --embedded data --to-savepoint before-v2 --execute",
            "  splashdam reset quakes.properties --bootstrap broker:9092 --application-id daily --execute",
            "  splashdam reset --application-id pages --bootstrap broker:9092 --to-datetime 2026-11-21 -o json"
        })
public final class ResetCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The pipeline file of `splashdam run`.")
    private @Nullable Path file;

    @Mixin
    private ResetFlags flags = new ResetFlags();

    @Mixin
    private PipelineOptions pipeline = new PipelineOptions();

    /** Creates the command. */
    public ResetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (flags.rereadsSources() && file == null) {
            throw CommandFailure.usage("--reread-sources requires FILE", "name the pipeline file");
        }
        pipeline.run(terminal, file, flags);
        return ExitCode.OK.number();
    }
}
