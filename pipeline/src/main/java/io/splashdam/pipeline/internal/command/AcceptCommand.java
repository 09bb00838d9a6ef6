package io.splashdam.pipeline.internal.command;

import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements the command {@code accept}. */
@Command(
        name = "accept",
        description = {
            "Keep the results of a pipeline although a recalculation would change them.",
            "Later runs no longer report that, and the corrected lines of a file are ignored.",
            "In a copy of the log or a restored backup, it first lets that log continue in the place of the original.",
            "Fails with 5 if a topology still does not match its state.",
            ""
        })
public final class AcceptCommand extends PipelineCommand {
    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    public AcceptCommand(Terminal terminal, PipelineOrigin origin) {
        super(terminal, origin, "", "--bootstrap broker:9092 -o json");
    }

    @Override
    void execute() {
        connected(define(log, Map.of())).accept(terminal, output.isJson());
    }
}
