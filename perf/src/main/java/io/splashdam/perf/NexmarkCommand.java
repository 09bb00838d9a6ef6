package io.splashdam.perf;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.embedded.streams.EmbeddedEngine;
import io.splashdam.perf.kafka.KafkaTopicAccess;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.nexmark.NexmarkJob;
import io.splashdam.perf.nexmark.Query;
import io.splashdam.perf.topology.ApplicationOptions;
import io.splashdam.perf.topology.ProcessHost;
import io.splashdam.perf.topology.StreamsLibrary;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code perf nexmark}. */
@Command(
        name = "nexmark",
        description = "Run the Nexmark queries 0 to 8 and 11, and compare each result with a reference computation.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf nexmark --embedded data",
            "  splashdam perf nexmark --embedded data --queries 5,11 --events 5000000 -o json",
            "  splashdam perf nexmark --bootstrap localhost:9092 --libraries splashdam,kafka-streams",
            "  splashdam perf compare --workloads nexmark --pairs 1      (each library on its own broker)"
        })
final class NexmarkCommand implements Callable<Integer> {
    private static final String SPLASHDAM = "splashdam";
    private static final String KAFKA_STREAMS = "kafka-streams";
    private static final String FLINK = "flink";
    private static final int DEFAULT_REPLICAS = -1;

    private final Terminal terminal;
    private final PerfCommand.Downloader downloader;

    @Option(
            names = "--embedded",
            paramLabel = "DIR",
            description = "Run broker and queries in this process, with their data in DIR.")
    private @Nullable Path directory;

    @Option(
            names = {"--bootstrap", "--bootstrap-server"},
            paramLabel = "HOST:PORT",
            description = "Run each query in a process of its own, against this broker.")
    private @Nullable String bootstrap;

    @Option(names = "--command-config", paramLabel = "FILE", description = "Properties file for all Kafka clients.")
    private @Nullable Path clientFile;

    @Option(
            names = "--libraries",
            split = ",",
            paramLabel = "NAME",
            description = "splashdam (default), kafka-streams or flink. The last two require --bootstrap.")
    private List<String> libraries = List.of(SPLASHDAM);

    @Option(names = "--queries", split = ",", paramLabel = "N", description = "0 to 8, or 11 (default: all).")
    private List<String> queries =
            Stream.of(Query.values()).map(Query::toString).toList();

    @Option(
            names = "--events",
            paramLabel = "COUNT",
            description = "Number of events (default: 100,000 to 1,500,000, depending on the cost of the query).")
    private @Nullable Long events;

    @Option(
            names = "--warm-runs",
            paramLabel = "COUNT",
            description = "Runs of each query after the first, in the same JVM (default: ${DEFAULT-VALUE}).")
    private int warmRuns = 1;

    @Option(
            names = "--one-jvm",
            description = "Run all queries of a library in one JVM, which saves most of the warm-up.")
    private boolean hasOneJvm;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for the events (default: ${DEFAULT-VALUE}).")
    private long seed = 42;

    @Option(
            names = "--broker-pid",
            split = ",",
            paramLabel = "PID",
            description = "Processes of the brokers, if they run on this machine; adds their CPU time.")
    private List<Long> brokerPids = List.of();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Setting of the embedded broker. Repeatable.")
    private Map<String, String> brokerSettings = new LinkedHashMap<>();

    @Mixin
    private ApplicationOptions application = new ApplicationOptions();

    @Mixin
    private FetchOptions fetch = new FetchOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    NexmarkCommand(Terminal terminal, PerfCommand.Downloader downloader) {
        this.downloader = downloader;
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        checkOptions();
        List<NexmarkJob> jobs = queries.stream().map(this::job).toList();
        var runs = new NexmarkRuns(jobs, warmRuns, hasOneJvm, terminal, output.isJson());
        try {
            if (directory != null) {
                runEmbedded(runs, directory);
            } else if (bootstrap != null) {
                runInProcesses(runs, ConnectOptions.to(bootstrap, Map.of()).withFile(clientFile));
            }
        } catch (LoadFailure | IOException | UncheckedIOException e) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), "");
        }
        return ExitCode.OK.number();
    }

    private void checkOptions() {
        if ((directory == null) == (bootstrap == null)) {
            throw CommandFailure.usage("exactly one broker is required", "use --embedded DIR or --bootstrap HOST:PORT");
        }
        if (!List.of(SPLASHDAM, KAFKA_STREAMS, FLINK).containsAll(libraries)) {
            throw CommandFailure.usage(
                    "--libraries " + String.join(",", libraries) + " is unknown",
                    "expected splashdam, kafka-streams or flink");
        }
        boolean hasOtherLibrary = !libraries.stream().allMatch(SPLASHDAM::equals);
        if (directory != null && (hasOtherLibrary || !brokerPids.isEmpty() || clientFile != null)) {
            throw CommandFailure.usage(
                    "Kafka Streams, Flink, --broker-pid and --command-config require a broker in another process",
                    "use --bootstrap HOST:PORT");
        }
        if (bootstrap != null && !brokerSettings.isEmpty()) {
            throw CommandFailure.usage("--set applies only to an embedded broker", "use --embedded DIR");
        }
        if (events != null && (events < 1 || events > NexmarkJob.MAX_EVENTS)) {
            throw CommandFailure.usage("--events " + events + " is out of range", "use 1 to " + NexmarkJob.MAX_EVENTS);
        }
        if (warmRuns < 0) {
            throw CommandFailure.usage("--warm-runs " + warmRuns + " is negative", "use 0 for only the cold run");
        }
    }

    private NexmarkJob job(String name) {
        Query query = Stream.of(Query.values())
                .filter(known ->
                        known.toString().equals(name) || known.toString().equals("q" + name))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("--queries " + name + " is unknown", "expected 0 to 8, or 11"));
        return new NexmarkJob(query, events != null ? events : query.defaultEvents(), seed);
    }

    private void runEmbedded(NexmarkRuns runs, Path data) throws LoadFailure, IOException {
        Map<String, String> settings = application.settings(false);
        try (var engine = new EmbeddedEngine(data, brokerSettings)) {
            var library = new NexmarkRuns.Library("Splashdam, embedded", settings, () -> engine.newHost(settings));
            runs.run(engine.topics(), () -> 0, List.of(library));
        }
    }

    private void runInProcesses(NexmarkRuns runs, ConnectOptions connect) throws LoadFailure, IOException {
        try (var topics = new KafkaTopicAccess(connect, DEFAULT_REPLICAS);
                var workspace = Workspace.in(Path.of(System.getProperty("java.io.tmpdir")))) {
            List<NexmarkRuns.Library> all = new ArrayList<>();
            for (String name : libraries) {
                StreamsLibrary library = library(name, workspace);
                Map<String, String> settings = application.settings(name.equals(KAFKA_STREAMS));
                Map<String, Object> withClients = connect.clientConfig(Map.copyOf(settings));
                all.add(new NexmarkRuns.Library(
                        library.name(), settings, () -> new ProcessHost(library, withClients, workspace)));
            }
            runs.run(topics, this::brokerCpuNs, all);
        }
    }

    private StreamsLibrary library(String name, Workspace workspace) throws IOException {
        return switch (name) {
            case KAFKA_STREAMS ->
                StreamsLibrary.kafkaStreams(fetch.jars(downloader).apply(Peer.KAFKA_STREAMS), workspace);
            case FLINK -> StreamsLibrary.flinkForNexmark(fetch.jars(downloader).apply(Peer.FLINK), workspace);
            default -> StreamsLibrary.splashdam();
        };
    }

    private long brokerCpuNs() {
        return brokerPids.stream()
                .mapToLong(pid -> ProcessFigures.of(pid).cpuNs())
                .sum();
    }
}
