package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.pipeline.savepoint.RollbackOperation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** Defines the options of the command {@code rollback}. */
public final class RollbackFlags {
    @Option(
            names = "--keep-topic",
            paramLabel = "NAME",
            description = "Leave this output as it is, for example because others write it too. Repeatable.")
    private List<String> kept = new ArrayList<>();

    @Option(
            names = "--skip-topic",
            paramLabel = "NAME",
            description = "Skip the later records of this output, although some may be input. Repeatable.")
    private List<String> skipped = new ArrayList<>();

    @Option(names = "--execute", description = "Execute the rollback. It can be repeated after a failure.")
    private boolean isExecuted;

    /** Returns the rollback to the savepoint in a directory. */
    public OperationFlags to(Path directory) {
        return new OperationFlags() {
            @Override
            public Operation operation(Set<String> applications) {
                OperationFlags.refuse(!applications.isEmpty(), "--application-id", "the savepoint of a pipeline");
                return new RollbackOperation(directory, new TreeSet<>(kept), new TreeSet<>(skipped), !isExecuted);
            }

            @Override
            public String outcome(ResetReport report) {
                return isExecuted ? "the rollback is complete" : "nothing was changed; add --execute to roll back";
            }
        };
    }
}
