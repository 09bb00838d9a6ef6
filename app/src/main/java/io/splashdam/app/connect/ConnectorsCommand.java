package io.splashdam.app.connect;

import io.splashdam.app.worker.WorkerSettings;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.RestApi;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam connectors}. Except for {@code --install}, it works with any worker of Kafka Connect. */
@Command(
        name = "connectors",
        sortOptions = false,
        description = "Install plugins of Kafka Connect, and manage the connectors of a worker.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam connectors --install io.debezium:debezium-connector-postgres:3.7.1.Final",
            "  splashdam connectors --apply orders.json",
            "  splashdam connectors --list",
            "  splashdam connectors --offsets orders -o json",
            "  splashdam connectors --restart orders --connect 127.0.0.1:8084 --command-config data/security/client.properties"
        })
public final class ConnectorsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @ArgGroup(multiplicity = "1")
    private Action action = new Action();

    /** Exactly one of these is given. */
    static final class Action {
        @Option(
                names = "--install",
                paramLabel = "GROUP:ARTIFACT:VERSION",
                description = "Download a plugin from Maven Central into --plugins.")
        @Nullable
        String install;

        @Option(
                names = "--apply",
                arity = "1..*",
                paramLabel = "FILE",
                description =
                        "Create or change the connectors in these JSON or properties files. If one does not start, all are set back.")
        @Nullable
        List<Path> apply;

        @Option(names = "--list", description = "Show the state, position, lag and error of each connector.")
        boolean isListing;

        @Option(names = "--list-plugins", description = "Show the connector classes that the worker has.")
        boolean isListingPlugins;

        @Option(names = "--offsets", paramLabel = "NAME", description = "Show the committed offsets of a connector.")
        @Nullable
        String offsets;

        @Option(names = "--restart", paramLabel = "NAME", description = "Restart a connector and its tasks.")
        @Nullable
        String restart;

        @Option(names = "--pause", paramLabel = "NAME", description = "Pause a connector, also across restarts.")
        @Nullable
        String pause;

        @Option(names = "--resume", paramLabel = "NAME", description = "Continue a paused or stopped connector.")
        @Nullable
        String resume;

        @Option(
                names = "--delete",
                paramLabel = "NAME",
                description = "Delete a connector. Its topics and offsets stay.")
        @Nullable
        String delete;
    }

    @Option(
            names = "--with",
            paramLabel = "GROUP:ARTIFACT:VERSION",
            description = "With --install: add this library to the plugin, such as a driver; repeatable.")
    private List<String> libraries = new ArrayList<>();

    @Option(
            names = "--plugins",
            paramLabel = "DIR",
            description = "With --install: the directory of plugins (default: ./plugins).")
    private @Nullable Path plugins;

    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:SPLASHDAM_CONNECT:-" + WorkerSettings.DEFAULT_ADDRESS + "}",
            description = "The address or URL of a worker (default: SPLASHDAM_CONNECT, else "
                    + WorkerSettings.DEFAULT_ADDRESS + ").")
    private String address = "";

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description =
                    "A client.properties with the login and the trusted certificates (default: SPLASHDAM_COMMAND_CONFIG).")
    private @Nullable Path clientFile;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            description = "Maximum time to wait for a response or a state (default: ${DEFAULT-VALUE}).")
    private int timeoutMs = 60_000;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    /** Creates the command. */
    public ConnectorsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (action.install != null) {
            Path folder = new Installer(terminal.err())
                    .install(
                            action.install,
                            libraries,
                            plugins == null ? Path.of(WorkerSettings.DEFAULT_PLUGINS) : plugins);
            output.report(terminal, "installed", List.of(folder.toString()));
        } else if (plugins != null || !libraries.isEmpty()) {
            throw CommandFailure.usage("--with and --plugins require --install", "remove them");
        } else if (timeoutMs < 1) {
            throw CommandFailure.usage("--timeout-ms " + timeoutMs + " is too small", "it must be at least 1");
        } else {
            manage(new Connectors(new RestApi(
                    Connectors.WORKER,
                    address,
                    new ConnectOptions().withFile(clientFile).clientConfig(Map.of()),
                    timeoutMs)));
        }
        return ExitCode.OK.number();
    }

    private void manage(Connectors connectors) {
        var tables = new ConnectorTables(connectors, terminal.out(), output.isJson());
        if (action.apply != null) {
            tables.outcomes(new Deployment(connectors, terminal.err()).apply(ConnectorFiles.read(action.apply)));
        } else if (action.offsets != null) {
            tables.offsets(action.offsets);
        } else if (action.isListingPlugins) {
            tables.plugins();
        } else if (action.isListing) {
            tables.list();
        }
        change(action.restart, connectors::restart, "restarted");
        change(action.pause, connectors::pause, "paused");
        change(action.resume, connectors::resume, "resumed");
        change(action.delete, connectors::delete, "deleted");
    }

    private void change(@Nullable String name, Consumer<String> change, String done) {
        if (name != null) {
            change.accept(name);
            output.report(terminal, done, List.of(name));
        }
    }
}
