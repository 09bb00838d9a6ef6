package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.shell.CommandFailure;
import java.util.Set;

/** The part of a command line that describes an operation on a stopped pipeline. */
public interface OperationFlags {
    /**
     * Returns the operation.
     *
     * @param applications the applications that the user has selected in a pipeline
     * @throws CommandFailure if a flag has no effect
     */
    Operation operation(Set<String> applications);

    /** Returns the last line of the output, which says whether the steps have been taken. */
    String outcome(ResetReport report);

    /** Refuses a flag that has no effect for an operation, if the user has given it. */
    static void refuse(boolean isGiven, String flag, String operation) {
        if (isGiven) {
            throw CommandFailure.usage(flag + " has no effect for " + operation + "; remove the option", "");
        }
    }
}
