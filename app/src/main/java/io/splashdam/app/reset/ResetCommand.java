package io.splashdam.app.reset;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Reset;
import io.splashdam.pipeline.reset.ResetOptions;
import io.splashdam.pipeline.reset.StoppedPipeline;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeText;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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

    @ArgGroup(exclusive = true)
    private Target target = new Target();

    /** Where the inputs are read from; at most one is allowed. */
    static final class Target {
        @Option(names = "--to-earliest", description = "Read the inputs from their beginning (default).")
        boolean isEarliest;

        @Option(names = "--to-latest", description = "Read only new records. Tables are read from their beginning.")
        boolean isLatest;

        @Option(
                names = "--to-datetime",
                paramLabel = "TIME",
                description = "Read from this timestamp in the log (UTC), or from a duration ago, such as P2D.")
        @Nullable
        String time;

        @Option(
                names = "--to-savepoint",
                paramLabel = "DIR",
                description = "Return to the state and the offsets of `splashdam savepoint`. No output is emptied.")
        @Nullable
        Path savepoint;
    }

    @Option(
            names = "--reread-sources",
            description = "Also empty the topics of the sources, which then read their files and tables again.")
    private boolean rereadsSources;

    @Option(names = "--empty-topic", paramLabel = "NAME", description = "Also empty this topic. Repeatable.")
    private List<String> emptied = new ArrayList<>();

    @Option(
            names = "--keep-topic",
            paramLabel = "NAME",
            description = "Keep the records of this output, for example because others write it too. Repeatable.")
    private List<String> kept = new ArrayList<>();

    @Option(
            names = "--skip-topic",
            paramLabel = "NAME",
            description = "With --to-savepoint: skip the later records of this output, although some may be input.")
    private List<String> skipped = new ArrayList<>();

    @Option(names = "--execute", description = "Execute the reset. It can be repeated after a failure.")
    private boolean isExecuted;

    @Mixin
    private PipelineOptions pipeline = new PipelineOptions();

    /** Creates the command. */
    public ResetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (rereadsSources && file == null) {
            throw CommandFailure.usage("--reread-sources requires FILE", "name the pipeline file");
        }
        ResetReport report = pipeline.run(terminal, file, options(), StoppedPipeline::reset, Reset::run);
        pipeline.print(terminal, report, isExecuted);
        if (!report.hasChanges()) {
            terminal.err().println("there is nothing to reset");
        } else {
            terminal.err()
                    .println(isExecuted ? "the reset is complete" : "nothing was changed; add --execute to reset");
        }
        return ExitCode.OK.number();
    }

    private ResetOptions options() {
        ResetOptions options = new ResetOptions();
        Optional.ofNullable(target.savepoint).ifPresent(options::toSavepoint);
        skipped.forEach(options::skipTopic);
        emptied.forEach(options::emptyTopic);
        kept.forEach(options::keepTopic);
        if (target.time != null) {
            options.toDatetime(TimeText.ofOption("--to-datetime", target.time, InstantSource.system()));
        } else if (target.isLatest) {
            options.toLatest();
        }
        if (rereadsSources) {
            options.rereadSources();
        }
        return isExecuted ? options : options.dryRun();
    }
}
