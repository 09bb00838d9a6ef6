package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.log.disk.DirectoryInUseException;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ConsoleAddress;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;

/** Implements the command {@code dead-letters}. It opens the log of the pipeline, or else uses a console that runs. */
@Command(
        name = "dead-letters",
        description = {
            "List, replay or dismiss dead letters.",
            "The pipeline may be running or stopped. Without a pipeline, or with --console, a console does the work.",
            ""
        })
public final class DeadLettersCommand extends PipelineCommand implements IExitCodeGenerator {
    @Mixin
    private final LetterActions actions;

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private ConsoleAddress console = new ConsoleAddress();

    private ExitCode exitCode = ExitCode.OK;

    public DeadLettersCommand(Terminal terminal, PipelineOrigin origin) {
        super(
                terminal,
                origin,
                "--list",
                "--replay orders-dead --execute --bootstrap broker:9092",
                "--dismiss orders-dead --error 3f2a91c0 --execute --console 10.0.0.1:9644");
        this.actions = new LetterActions(terminal);
    }

    @Override
    void execute() {
        boolean namesLog = log.embedded() != null || log.bootstrap() != null;
        if (hasOption("--console") && namesLog) {
            throw usage("--console excludes --embedded and --bootstrap");
        }
        if (hasOption("--console") || !(origin.isGiven() || namesLog)) {
            useConsole();
            return;
        }
        PipelineDefinition definition = define(log, Map.of());
        Path data = definition.settings().embedded();
        if (data != null) {
            openDirectory(data, definition);
            return;
        }
        ConnectOptions cluster = ConnectOptions.to(
                        String.valueOf(definition.settings().bootstrap()), definition.clientSettings())
                .withFile(log.clientFile());
        cluster.requireListener();
        useCluster(cluster, definition);
    }

    private void openDirectory(Path data, PipelineDefinition definition) {
        StoppedBroker broker;
        try {
            broker = StoppedBroker.open(data, definition.settings().broker());
        } catch (CommandFailure e) {
            if (!(e.getCause() instanceof DirectoryInUseException)) {
                throw e;
            }
            useConsole();
            return;
        }
        try (broker) {
            useCluster(broker.connect(), definition);
        }
    }

    private void useCluster(ConnectOptions cluster, PipelineDefinition definition) {
        try (var local = new LocalConsole(definition.graph(), cluster)) {
            exitCode =
                    actions.run(console.connect(local), "Pipeline " + definition.id() + " has no open dead letters.");
        }
    }

    private void useConsole() {
        exitCode = actions.run(
                console.connect(origin.isGiven() ? "serve" : "splashdam broker", log.clientFile()),
                "The console at " + console.address() + " has no open dead letters; --console selects another one.");
    }

    @Override
    public int getExitCode() {
        return exitCode.number();
    }
}
