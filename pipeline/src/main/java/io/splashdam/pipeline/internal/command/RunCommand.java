package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.command.Runner.Goal;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements the command {@code run}. */
@Command(
        name = "run",
        description = {
            "Process all new input of a pipeline, print a summary, and exit.",
            "The next run continues with the same state and windows.",
            ""
        })
public final class RunCommand extends BatchCommand {
    @Option(
            names = "--backfill",
            description =
                    "Close no window before all input has been read. Use it while a producer writes unsorted history.")
    private boolean isBackfill;

    @Mixin
    private LookOptions look = new LookOptions();

    @Mixin
    private SkipOptions skip = new SkipOptions();

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private ServerOptions servers = new ServerOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    public RunCommand(Terminal terminal, PipelineOrigin origin) {
        super(
                terminal,
                origin,
                "",
                "--close-windows -o json",
                "--look filter",
                "--skip 'orders.csv line 17'",
                "--bootstrap broker:9092 --set num.stream.threads=4");
    }

    @Override
    PipelineDefinition definition() {
        Map<String, String> options = servers.keys();
        if (isBackfill) {
            options.put("backfill", "true");
        }
        return define(log, skip.addTo(options));
    }

    @Override
    boolean process(PipelineDefinition definition, Goal goal) {
        var report = new RunReport(
                terminal,
                output.isJson(),
                ServerOptions.opensPort(definition.settings()),
                look.printer(terminal, output.isJson()));
        return connected(definition).run(goal, report);
    }
}
