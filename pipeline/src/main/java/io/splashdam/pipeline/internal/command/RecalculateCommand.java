package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.command.Runner.Goal;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements the command {@code recalculate}. */
@Command(
        name = "recalculate",
        description = {
            "Replay the log of a stopped pipeline with its present code.",
            "Calculates the changed parts and all behind them again, processes all input, and then replaces the pipeline's"
                    + " own tables and files. `plan` shows the steps. Fails with 5 if something would be lost or repeated.",
            ""
        })
public final class RecalculateCommand extends BatchCommand {
    @Mixin
    private RecalculateFlags flags = new RecalculateFlags();

    @Mixin
    private SkipOptions skip = new SkipOptions();

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    public RecalculateCommand(Terminal terminal, PipelineOrigin origin) {
        super(terminal, origin, "", "--all --resend alerts --bootstrap broker:9092");
    }

    @Override
    PipelineDefinition definition() {
        return define(log, skip.addTo(Map.of()));
    }

    @Override
    boolean process(PipelineDefinition definition, Goal goal) {
        return connected(definition).recalculate(flags, goal, new RunReport(terminal, output.isJson(), false));
    }
}
