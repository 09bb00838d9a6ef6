package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.pipeline.reset.ResetOperation;
import io.splashdam.pipeline.reset.Start;
import io.splashdam.pipeline.savepoint.ReturnOperation;
import io.splashdam.shell.TimeText;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Defines the options of the command {@code reset}. */
public final class ResetFlags implements OperationFlags {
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
                description = "Return to the state and the offsets of the command `savepoint`. No output is emptied.")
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

    @Override
    public Operation operation(Set<String> applications) {
        return target.savepoint == null ? reset(applications) : returnTo(target.savepoint, applications);
    }

    private Operation reset(Set<String> applications) {
        OperationFlags.refuse(!skipped.isEmpty(), "--skip-topic", "a reset without --to-savepoint");
        Instant time =
                target.time == null ? null : TimeText.ofOption("--to-datetime", target.time, InstantSource.system());
        return new ResetOperation(
                applications,
                Start.of(time, target.isLatest),
                rereadsSources,
                new TreeSet<>(emptied),
                new TreeSet<>(kept),
                !isExecuted,
                false);
    }

    private Operation returnTo(Path savepoint, Set<String> applications) {
        String name = "the savepoint of a pipeline";
        OperationFlags.refuse(!applications.isEmpty(), "--application-id", name);
        OperationFlags.refuse(!emptied.isEmpty(), "--empty-topic", name);
        OperationFlags.refuse(rereadsSources, "--reread-sources", name);
        return new ReturnOperation(savepoint, new TreeSet<>(kept), new TreeSet<>(skipped), !isExecuted);
    }

    @Override
    public String outcome(ResetReport report) {
        if (!report.hasChanges()) {
            return "there is nothing to reset";
        }
        return isExecuted ? "the reset is complete" : "nothing was changed; add --execute to reset";
    }
}
