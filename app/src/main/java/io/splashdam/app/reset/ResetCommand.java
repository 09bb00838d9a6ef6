package io.splashdam.app.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.command.FailureReport;
import io.splashdam.pipeline.internal.command.Maintenance;
import io.splashdam.pipeline.internal.reset.ResetOperation;
import io.splashdam.pipeline.internal.reset.Start;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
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

    @ArgGroup(exclusive = true)
    private Target target = new Target();

    /** Where the inputs are read from; at most one is allowed. */
    static final class Target {
        @Option(names = "--to-earliest", description = "Read the inputs from their beginning (default).")
        boolean isEarliest;

        @Option(names = "--to-latest", description = "Read only new records. This also applies to tables.")
        boolean isLatest;

        @Option(
                names = "--to-datetime",
                paramLabel = "TIME",
                description = "Read from this timestamp in the log (UTC), or from a duration ago, such as P2D.")
        @Nullable
        String time;
    }

    @Option(
            names = "--empty-topic",
            paramLabel = "NAME",
            description = "Also empty this topic, such as an output. Repeatable.")
    private List<String> emptied = new ArrayList<>();

    @Option(
            names = "--keep-topic",
            paramLabel = "NAME",
            description = "Keep this topic, although its name is like that of an internal topic. Repeatable.")
    private List<String> kept = new ArrayList<>();

    @Option(names = "--execute", description = "Execute the reset. It can be repeated after a failure.")
    private boolean isExecuted;

    @Mixin
    private Maintenance maintenance = new Maintenance();

    /** Creates the command. */
    public ResetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Instant time =
                target.time == null ? null : TimeText.ofOption("--to-datetime", target.time, InstantSource.system());
        Start start = Start.of(time, target.isLatest);
        try {
            var operation = new ResetOperation(
                    Set.of(), start, new TreeSet<>(emptied), new TreeSet<>(kept), !isExecuted, false);
            maintenance.onApplication(terminal, operation, id);
        } catch (PipelineException e) {
            throw FailureReport.of(e);
        }
        terminal.err()
                .println(
                        isExecuted
                                ? "the reset is complete"
                                : "nothing was changed; add --execute to reset, which deletes all state and reads only the input that retention has kept");
        return ExitCode.OK.number();
    }
}
