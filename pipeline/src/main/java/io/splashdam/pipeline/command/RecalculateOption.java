package io.splashdam.pipeline.command;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Defines the option {@code --recalculate} of a run, with the options of that recalculation. */
public final class RecalculateOption {
    @Option(
            names = "--recalculate",
            description =
                    "First recalculate what has changed, while the listener and HTTP sources accept input. A restart"
                            + " with the same options and code does not repeat it.")
    private boolean isGiven;

    @Mixin
    private RecalculateFlags flags = new RecalculateFlags();

    /** Runs a pipeline as {@link Runner#run} does, and recalculates it first if the option is given. */
    public boolean run(Runner runner, Runner.Goal goal, RunReport report) {
        if (!isGiven && !flags.isEmpty()) {
            throw CommandKeys.usage("the options of a recalculation require --recalculate");
        }
        return isGiven ? runner.recalculate(flags, goal, report) : runner.run(goal, report);
    }
}
