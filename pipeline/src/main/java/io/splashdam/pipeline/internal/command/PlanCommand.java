package io.splashdam.pipeline.internal.command;

import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements the command {@code plan}. */
@Command(
        name = "plan",
        description = {
            "Print what has changed in a pipeline, and what a run or a recalculation would do.",
            "Also prints the stages and tasks. Changes nothing. Fails if a start would be refused: with 5 if that is because of the state.",
            ""
        })
public final class PlanCommand extends PipelineCommand {
    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    public PlanCommand(Terminal terminal, PipelineOrigin origin) {
        super(terminal, origin, "", "--bootstrap broker:9092 -o json");
    }

    @Override
    void execute() {
        connected(define(log, Map.of())).plan(new PlanReport(terminal.out(), output.isJson()));
    }
}
