package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.internal.savepoint.SavepointOperation;
import io.splashdam.shell.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements the command {@code savepoint}. */
@Command(
        name = "savepoint",
        description = {
            "Copy the state and the offsets of a stopped pipeline to a directory.",
            "Its producers may go on. `rollback` goes back to this point.",
            ""
        })
public final class SavepointCommand extends PipelineCommand {
    @Parameters(
            arity = "0..1",
            hideParamSyntax = true,
            paramLabel = "DIR",
            description = "A new or empty directory, or s3://BUCKET/PREFIX.")
    private @Nullable String parsedDirectory;

    @Mixin
    private Maintenance maintenance = new Maintenance();

    public SavepointCommand(Terminal terminal, PipelineOrigin origin) {
        super(terminal, origin, "before-v2", "before-v2 --bootstrap broker:9092 -o json");
    }

    @Override
    void execute() {
        Location directory = directory(parsedDirectory);
        maintain(maintenance, new SavepointOperation(directory));
        terminal.err().println("the savepoint in " + directory + " is complete");
    }
}
