package io.splashdam.perf;

import io.splashdam.perf.embedded.streams.RestartFigures;
import io.splashdam.perf.embedded.streams.RestartLoad;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code perf restart}. */
@Command(
        name = "restart",
        description =
                "Measure recovery: count keys, kill the broker and the application with kill -9, and restart them.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf restart --embedded data",
            "  splashdam perf restart --embedded data --keys 5000000 --idle-ms 0 --runs 5 -o json"
        })
final class RestartCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--embedded",
            required = true,
            paramLabel = "DIR",
            description =
                    "Run broker and application in one process. Uses DIR/restart-N, which is deleted before and after.")
    private Path directory = Path.of("");

    @Option(
            names = "--keys",
            paramLabel = "COUNT",
            description = "Number of keys in the state store (default: ${DEFAULT-VALUE}).")
    private long keys = 1_000_000;

    @Option(
            names = "--idle-ms",
            paramLabel = "MS",
            description = "Time between the last result and the kill (default: ${DEFAULT-VALUE}).")
    private long idleMs = 3000;

    @Option(names = "--runs", paramLabel = "COUNT", description = "Number of runs. The result is the median run.")
    private int runs = 1;

    @Option(names = "--app", paramLabel = "KEY=VALUE", description = "Setting of the application. Repeatable.")
    private Map<String, String> application = new LinkedHashMap<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Setting of the embedded broker. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Mixin
    private OutputOptions output = new OutputOptions();

    RestartCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (keys < 1 || idleMs < 0 || runs < 1) {
            throw CommandFailure.usage(
                    "a number is too small", "--keys and --runs must be greater than 0, and --idle-ms at least 0");
        }
        try {
            print(new RestartLoad(directory, settings, application, keys, idleMs).run(runs, terminal.err()));
        } catch (LoadFailure | IOException e) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), "");
        }
        return ExitCode.OK.number();
    }

    private void print(RestartFigures f) {
        if (output.isJson()) {
            terminal.out().println(Json.line(f));
            return;
        }
        var table = new Table("KEYS", "REPLAYED", "BROKER MS", "RUNNING MS", "FIRST RESULT MS", "ALL MS", "RSS MB");
        table.row(
                f.keys(),
                f.replayed(),
                Math.round(f.brokerMs()),
                Math.round(f.runningMs()),
                Math.round(f.firstMs()),
                Math.round(f.allMs()),
                Math.round(f.rssMb()));
        table.print(terminal.out());
    }
}
