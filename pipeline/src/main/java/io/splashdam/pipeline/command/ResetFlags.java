package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.ResetOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeText;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Defines the options of the command {@code reset}. */
public final class ResetFlags {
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

    public boolean rereadsSources() {
        return rereadsSources;
    }

    /** Returns the same choices for the Java API. */
    public ResetOptions options() {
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

    /** Prints the steps, and whether they have been taken. */
    public void print(Terminal terminal, Maintenance maintenance, ResetReport report) {
        maintenance.print(terminal, report, isExecuted);
        if (!report.hasChanges()) {
            terminal.err().println("there is nothing to reset");
        } else {
            terminal.err()
                    .println(isExecuted ? "the reset is complete" : "nothing was changed; add --execute to reset");
        }
    }
}
