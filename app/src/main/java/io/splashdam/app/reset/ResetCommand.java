package io.splashdam.app.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.command.FailureReport;
import io.splashdam.pipeline.command.Maintenance;
import io.splashdam.pipeline.command.ResetFlags;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of {@code splashdam reset}. */
@Command(
        name = "reset",
        sortOptions = false,
        customSynopsis = "splashdam reset --application-id ID (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]",
        description = {
            "Make a stopped application forget its state and process its input again.",
            "Shows the steps, and takes them with --execute. Its outputs keep their records. For a pipeline, use"
                    + " `splashdam recalculate`.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam reset --application-id pages --embedded data",
            "  splashdam reset --application-id pages --bootstrap broker:9092 --empty-topic views --execute",
            "  splashdam reset --application-id pages --bootstrap broker:9092 --to-datetime 2026-11-21 -o json"
        })
public final class ResetCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(names = "--application-id", required = true, paramLabel = "ID", description = "The id of the application.")
    private String id = "";

    @Mixin
    private ResetFlags flags = new ResetFlags();

    @Mixin
    private Maintenance maintenance = new Maintenance();

    /** Creates the command. */
    public ResetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        try {
            PipelineOptions.onApplication(terminal, maintenance, id, flags);
        } catch (PipelineException e) {
            throw FailureReport.of(e);
        }
        return ExitCode.OK.number();
    }
}
