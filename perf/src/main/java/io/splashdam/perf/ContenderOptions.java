package io.splashdam.perf;

import io.splashdam.perf.cluster.KafkaProduct;
import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.cluster.SplashdamProduct;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.Contender;
import io.splashdam.perf.compare.LocalContender;
import io.splashdam.perf.kafka.ConnectionSettings;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options that select the two sides of {@code perf compare}. */
final class ContenderOptions {
    @Option(
            names = "--cluster",
            paramLabel = "NODES",
            description = "Nodes of each side, and replicas of each topic: 1 (default) or 3, with a leader killed.")
    private int nodes = 1;

    @Option(
            names = "--against",
            paramLabel = "HOST:PORT",
            description = "Compare with this running broker instead of Apache Kafka. It receives gigabytes at full"
                    + " speed. Only new topics named splashdam-compare-* are used, and they are deleted.")
    private @Nullable String against;

    @Option(
            names = "--broker-pid",
            paramLabel = "PID",
            split = ",",
            description = "Local processes of the broker of --against, whose CPU time and memory are measured.")
    private List<Long> pids = new ArrayList<>();

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Security and connection settings for --against.")
    private @Nullable Path clientSettings;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Setting of Splashdam's brokers. Repeatable.")
    private Map<String, String> ourSettings = new LinkedHashMap<>();

    @Option(names = "--kafka-set", paramLabel = "KEY=VALUE", description = "Setting of Kafka's brokers. Repeatable.")
    private Map<String, String> kafkaSettings = new LinkedHashMap<>();

    void validate() {
        if (nodes != 1 && nodes != 3) {
            throw CommandFailure.usage("--cluster " + nodes + " is not supported", "use 1 or 3");
        }
        if (against == null && (!pids.isEmpty() || clientSettings != null)) {
            throw CommandFailure.usage("--broker-pid and --command-config require --against", "add it, or omit them");
        }
        if (against != null && !kafkaSettings.isEmpty()) {
            throw CommandFailure.usage("--kafka-set cannot change the broker of --against", "omit one of them");
        }
        for (long pid : pids) {
            if (ProcessHandle.of(pid).isEmpty()) {
                throw CommandFailure.usage("--broker-pid " + pid + " is not running", "name a process of this machine");
            }
        }
    }

    int nodes() {
        return nodes;
    }

    Contender splashdam(Bench bench) {
        return new LocalContender(new SplashdamProduct(ourSettings), nodes, bench.workspace());
    }

    /** Returns the other side. Fetches Apache Kafka if it is needed. */
    Contender other(Bench bench) throws IOException {
        if (against != null) {
            var settings =
                    ConnectionSettings.of(ConnectOptions.to(against, Map.of()).withFile(clientSettings));
            if (!settings.ignored().isEmpty()) {
                bench.progress()
                        .println("ignoring the client settings " + String.join(", ", settings.ignored())
                                + ", because both sides get the same producers and consumers");
            }
            return Contender.running(bench.workspace().connectTo(against, settings.kept()), nodes, pids, bench);
        }
        var kafka = new KafkaProduct(bench.jars().apply(Peer.KAFKA), kafkaSettings);
        return new LocalContender(kafka, nodes, bench.workspace());
    }
}
