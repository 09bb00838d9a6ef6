package io.splashdam.pipeline.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.pipeline.savepoint.SavepointOperation;
import java.nio.file.Path;
import java.util.Set;

/** Holds the argument of the command {@code savepoint}. */
public record SavepointFlags(Path directory) implements OperationFlags {
    @Override
    public Operation operation(Set<String> applications) {
        OperationFlags.refuse(!applications.isEmpty(), "--application-id", "the savepoint of a pipeline");
        return new SavepointOperation(directory);
    }

    @Override
    public String outcome(ResetReport report) {
        return "the savepoint in " + directory + " is complete";
    }
}
