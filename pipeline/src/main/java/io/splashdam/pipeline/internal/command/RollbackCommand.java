package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.internal.savepoint.RollbackOperation;
import io.splashdam.shell.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements the command {@code rollback}. */
@Command(
        name = "rollback",
        description = {
            "Return a stopped pipeline to the state and the offsets of a savepoint.",
            "Shows the steps, and takes them with --execute. No output is emptied.",
            ""
        })
public final class RollbackCommand extends PipelineCommand {
    @Parameters(
            arity = "0..1",
            hideParamSyntax = true,
            paramLabel = "DIR",
            description = "The directory of the command `savepoint`.")
    private @Nullable String parsedDirectory;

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

    @Mixin
    private Maintenance maintenance = new Maintenance();

    public RollbackCommand(Terminal terminal, PipelineOrigin origin) {
        super(terminal, origin, "before-v2", "before-v2 --bootstrap broker:9092 --execute");
    }

    @Override
    void execute() {
        Location directory = directory(parsedDirectory);
        maintain(
                maintenance,
                new RollbackOperation(directory, new TreeSet<>(kept), new TreeSet<>(skipped), !isExecuted));
        terminal.err()
                .println(isExecuted ? "the rollback is complete" : "nothing was changed; add --execute to roll back");
    }
}
