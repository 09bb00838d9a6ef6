package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.ResetOptions;
import io.splashdam.shell.Terminal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Defines the options of the command {@code rescale}. */
public final class RescaleFlags {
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

    public int tasks() {
        return tasks;
    }

    /** Returns the same choices for the Java API. */
    public ResetOptions options() {
        ResetOptions options = isExecuted ? new ResetOptions() : new ResetOptions().dryRun();
        keyedStores.forEach(options::keyedStore);
        return options;
    }

    /** Prints the steps, and whether they have been taken. */
    public void print(Terminal terminal, Maintenance maintenance, ResetReport report) {
        maintenance.print(terminal, report, isExecuted);
        String end = isExecuted ? "the rescale is complete" : "nothing was changed; add --execute to rescale";
        terminal.err().println(report.hasChanges() ? end : "no store gets more tasks");
    }
}
