package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Terminal;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** Defines the option that shows a failure in full. */
public final class FailureOptions {
    @Option(
            names = "--stacktrace",
            order = Integer.MAX_VALUE,
            description = "Print the whole stack trace if the pipeline fails.")
    private boolean printsStack;

    /** Returns the {@link FailureReport}, after it has printed the stack trace if that is wanted. */
    public CommandFailure report(PipelineException e, Predicate<StackTraceElement> isOfUser, Terminal terminal) {
        if (printsStack) {
            e.printStackTrace(terminal.err());
        }
        return FailureReport.of(e, isOfUser);
    }
}
