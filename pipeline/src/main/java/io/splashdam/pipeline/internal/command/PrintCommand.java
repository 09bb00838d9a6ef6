package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelinePicture;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Terminal;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements the command {@code print}. */
@Command(
        name = "print",
        description = {"Print a pipeline as text or as a diagram. No broker is needed.", ""})
public final class PrintCommand extends PipelineCommand {
    @Parameters(arity = "0..1", paramLabel = "FORMAT", description = "text (default), mermaid or svg.")
    private @Nullable String parsedFormat;

    @Mixin
    private LogOptions log = new LogOptions();

    public PrintCommand(Terminal terminal, PipelineOrigin origin) {
        super(terminal, origin, "svg > pipeline.svg");
    }

    @Override
    void execute() {
        String format = Objects.requireNonNullElse(origin.parameter(parsedFormat), "text");
        if (!PipelinePicture.FORMATS.contains(format)) {
            throw CommandFailure.usage("there is no format " + format, "expected one of " + PipelinePicture.FORMATS);
        }
        PipelineDefinition definition = define(declared -> log.keys(declared, Map.of()), false);
        terminal.out().print(PipelinePicture.of(definition.graph(), format));
    }
}
