package io.splashdam.app.connect;

import io.splashdam.app.worker.ConnectWorker;
import io.splashdam.app.worker.WorkerOptions;
import io.splashdam.app.worker.WorkerPlace;
import io.splashdam.app.worker.WorkerSettings;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.StopSignal;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code splashdam connect}. */
@Command(
        name = "connect",
        sortOptions = false,
        description = "Run a worker of Kafka Connect for any cluster, until SIGTERM or Ctrl-C.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam connect --bootstrap broker:9092 --plugins ./plugins",
            "  splashdam connect --connect 10.0.0.7:8083 --connect-config worker.properties",
            "",
            "When the worker is ready, it prints: running connect=http://127.0.0.1:8083 ms=2310",
            "`splashdam broker --connect HOST:PORT` runs the same worker in a broker's process."
        })
public final class ConnectCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final WorkerOptions options = new WorkerOptions();

    @Mixin
    private final ConnectOptions cluster = new ConnectOptions();

    /** Creates the command. */
    public ConnectCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        WorkerSettings settings = options.settings().requireFiles();
        cluster.withSettings(settings.connection()).requireListener();
        Map<String, Object> client = cluster.clientConfig(Map.of());
        WorkerPlace place = WorkerPlace.at(cluster.bootstrap(), client, settings);
        var stopped = new CompletableFuture<Void>();
        try (var signal = new StopSignal(() -> stopped.complete(null));
                var worker = new ConnectWorker(settings, place, List.of())) {
            Runnable stopPushing = KafkaCluster.at(place.bootstrap(), client).pushReports(worker.shown()::pushed);
            try {
                worker.serve(terminal.out(), stopped);
                terminal.err().println("stopping");
            } finally {
                stopPushing.run();
            }
        }
        return ExitCode.OK.number();
    }
}
