package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.savepoint.RescaleOperation;
import io.splashdam.shell.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements the command {@code rescale}. */
@Command(
        name = "rescale",
        description = {
            "Spread the state of a stopped pipeline over more tasks.",
            "Shows the steps, and takes them with --execute. The code, the inputs and the outputs stay as they are.",
            ""
        })
public final class RescaleCommand extends PipelineCommand {
    @Option(
            names = "--tasks",
            required = true,
            paramLabel = "N",
            description = "The tasks of each store: a multiple of the present number.")
    private int tasks;

    @Option(
            names = "--application-id",
            paramLabel = "ID",
            description = "The id or name of an application. Repeatable (default: all).")
    private List<String> applications = new ArrayList<>();

    @Option(
            names = "--keyed-store",
            paramLabel = "NAME",
            description = "A store in which your processors use only the key of the current record. Repeatable.")
    private List<String> keyedStores = new ArrayList<>();

    @Option(names = "--execute", description = "Execute the rescale. It can be repeated after a failure.")
    private boolean isExecuted;

    @Mixin
    private Maintenance maintenance = new Maintenance();

    public RescaleCommand(Terminal terminal, PipelineOrigin origin) {
        super(terminal, origin, "--tasks 12", "--tasks 12 --application-id sums --bootstrap broker:9092 --execute");
    }

    @Override
    void execute() {
        var operation =
                new RescaleOperation(tasks, new TreeSet<>(applications), new TreeSet<>(keyedStores), !isExecuted);
        if (maintain(maintenance, operation).hasChanges()) {
            terminal.err()
                    .println(isExecuted ? "the rescale is complete" : "nothing was changed; add --execute to rescale");
        } else {
            terminal.err().println("no store gets more tasks");
        }
    }
}
