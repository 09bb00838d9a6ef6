package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.command.Runner.Goal;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.util.Map;
import picocli.CommandLine.Option;

/** Processes the existing input of a pipeline, and fails if a signal stops it before the end. */
abstract class BatchCommand extends PipelineCommand {
    @Option(
            names = "--close-windows",
            description =
                    "Close the last windows and write their final results. Later records of these windows are late.")
    private boolean closesWindows;

    private boolean hasEnded;

    BatchCommand(Terminal terminal, PipelineOrigin origin, String... examples) {
        super(terminal, origin, examples);
    }

    abstract PipelineDefinition definition();

    /** Returns true if the run has reached the end of the input. */
    abstract boolean process(PipelineDefinition definition, Goal goal);

    @Override
    final Map<String, String> defaults() {
        return Map.of("console", "off");
    }

    @Override
    final void execute() {
        hasEnded = process(definition(), closesWindows ? Goal.END : Goal.END_KEEPING_WINDOWS);
        if (!hasEnded) {
            throw new CommandFailure(ExitCode.FAILED, "stopped before the end of the input", "the next run continues");
        }
    }

    /** Returns true if the command has run, and has processed all input. */
    final boolean hasEnded() {
        return hasEnded;
    }
}
