package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.pipeline.reset.ResetOperation;
import io.splashdam.pipeline.reset.Start;
import io.splashdam.shell.TimeText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Defines the options of the command {@code reset}, for an application without a pipeline. */
public final class ResetFlags implements OperationFlags {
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

    @Override
    public Operation operation(Set<String> applications) {
        Instant time =
                target.time == null ? null : TimeText.ofOption("--to-datetime", target.time, InstantSource.system());
        return new ResetOperation(
                applications,
                Start.of(time, target.isLatest),
                new TreeSet<>(emptied),
                new TreeSet<>(kept),
                !isExecuted,
                false);
    }

    @Override
    public String outcome(ResetReport report) {
        return isExecuted ? "the reset is complete" : "nothing was changed; add --execute to reset";
    }
}
