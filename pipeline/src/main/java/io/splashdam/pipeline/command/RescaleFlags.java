package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.pipeline.savepoint.RescaleOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** Defines the options of the command {@code rescale}. */
public final class RescaleFlags implements OperationFlags {
    @Option(
            names = "--tasks",
            required = true,
            paramLabel = "N",
            description = "The tasks of each store: a multiple of the present number.")
    private int tasks;

    @Option(
            names = "--keyed-store",
            paramLabel = "NAME",
            description = "A store in which your processors use only the key of the current record. Repeatable.")
    private List<String> keyedStores = new ArrayList<>();

    @Option(names = "--execute", description = "Execute the rescale. It can be repeated after a failure.")
    private boolean isExecuted;

    @Override
    public Operation operation(Set<String> applications) {
        return new RescaleOperation(tasks, applications, new TreeSet<>(keyedStores), !isExecuted);
    }

    @Override
    public String outcome(ResetReport report) {
        if (!report.hasChanges()) {
            return "no store gets more tasks";
        }
        return isExecuted ? "the rescale is complete" : "nothing was changed; add --execute to rescale";
    }
}
