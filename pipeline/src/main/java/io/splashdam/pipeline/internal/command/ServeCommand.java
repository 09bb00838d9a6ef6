package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.command.Runner.Goal;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.recalculate.Choices;
import io.splashdam.shell.Terminal;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements the command {@code serve}. */
@Command(
        name = "serve",
        description = {"Follow the input of a pipeline, with the web console, until SIGTERM or Ctrl-C.", ""})
public final class ServeCommand extends PipelineCommand {
    @Option(
            names = "--recalculate",
            description =
                    "First recalculate what has changed, while the listener and HTTP sources receive input. A restart"
                            + " with the same options and code does not repeat it.")
    private boolean recalculates;

    @Mixin
    private RecalculateFlags flags = new RecalculateFlags();

    @Mixin
    private LookOptions look = new LookOptions();

    @Mixin
    private SkipOptions skip = new SkipOptions();

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private ServerOptions servers = new ServerOptions();

    public ServeCommand(Terminal terminal, PipelineOrigin origin) {
        super(
                terminal,
                origin,
                "--listen 9092",
                "--listen 9092 --recalculate",
                "--bootstrap broker:9092 --http 7070 --console off");
    }

    @Override
    void execute() {
        Choices recalculation = recalculation();
        var runner = new Runner(definition(), origin::addServiceTo);
        var report = new RunReport(terminal, false, true, look.printer(terminal, false));
        if (recalculation != null) {
            runner.recalculate(flags, Goal.SERVICE, report);
        } else {
            runner.run(Goal.SERVICE, report);
        }
    }

    /** Returns null without {@code --recalculate}. */
    @Nullable
    Choices recalculation() {
        if (!recalculates && !flags.isEmpty()) {
            throw usage("the options of a recalculation require --recalculate");
        }
        return recalculates ? flags.choices() : null;
    }

    PipelineDefinition definition() {
        return define(log, skip.addTo(servers.keys()));
    }

    /** Returns the pipeline for a broker that the program has opened. */
    PipelineDefinition definitionWithoutLog() {
        Map<String, String> keys = log.keys(origin.keys(), skip.addTo(servers.keys()));
        keys.keySet().removeAll(Set.of("embedded", "bootstrap"));
        return origin.define(keys, PipelineSettings.of(keys, true));
    }
}
