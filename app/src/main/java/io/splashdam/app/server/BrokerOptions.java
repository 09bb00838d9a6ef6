package io.splashdam.app.server;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.BrokerConfigSources;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.storage.PrivateDirectory;
import io.splashdam.broker.storage.Schemes;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Converts the options of {@code splashdam broker} to its settings and its data directory. */
final class BrokerOptions {
    private static final String DEFAULT_DATA = "./splashdam-data";
    private static final String FORMAT_FILE = "splashdam.properties";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory (default: log.dirs of the settings, or " + DEFAULT_DATA + ").")
    private @Nullable String givenData;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address for Kafka clients (default: 127.0.0.1:9092; port 0: any free port); repeatable.")
    private List<String> listen = new ArrayList<>();

    @Option(names = "--config", paramLabel = "FILE", description = "A properties file with settings.")
    private @Nullable Path configFile;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "One setting; repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--node-id", paramLabel = "N", description = "The broker's node id (default: 1).")
    private @Nullable Integer nodeId;

    @Option(
            names = "--console",
            paramLabel = "HOST:PORT|off",
            description = "Address of the web console, and of /health, /ready and /metrics"
                    + " (default: 127.0.0.1:9644, or a free port if that is in use).")
    private @Nullable String console;

    @Option(
            names = "--schemas",
            paramLabel = "HOST:PORT",
            description = "Serve a schema registry with Confluent's REST API at this address, such as 127.0.0.1:8081.")
    private @Nullable String schemas;

    @Option(
            names = "--quorum",
            paramLabel = "ID@HOST:PORT,…",
            description = "Form a cluster of these nodes, including this one. The ports are for their controllers."
                    + " Give all nodes the same list."
                    + " A single node that lists only itself becomes a cluster and keeps its data.")
    private @Nullable String quorum;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT,…",
            description = "Join the cluster of this broker or controller."
                    + " The cluster may be one of Apache Kafka."
                    + " With --quorum and only its own address, the node also becomes a controller.")
    private @Nullable String join;

    private static Path onDisk(String directory) {
        try {
            return Schemes.expectDisk("the data directory", Schemes.path(directory));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()), "");
        }
    }

    /** Returns the data directory, and creates it if necessary. */
    Path dataDirectory(BrokerConfig config) {
        String configured = config.dataDirectory();
        Path data = onDisk(configured == null ? DEFAULT_DATA : configured);
        if (givenData == null) {
            requireNoOtherData(data);
        }
        makeDirectory(data);
        return data;
    }

    /**
     * Fails if the settings select an empty directory although the default directory contains data. Otherwise a new
     * setting, for example in the environment, would seem to have deleted all topics.
     */
    private static void requireNoOtherData(Path data) {
        if (!Files.exists(data.resolve(FORMAT_FILE)) && Files.exists(Path.of(DEFAULT_DATA, FORMAT_FILE))) {
            throw CommandFailure.usage(
                    "log.dirs=" + data + " is empty, but " + DEFAULT_DATA + " contains the data of a broker",
                    "choose one of them with --data");
        }
    }

    private void addClusterFlags(BrokerConfigSources sources) {
        if (quorum != null && join != null && quorum.contains(",")) {
            throw CommandFailure.usage(
                    "--join cannot be combined with several nodes in --quorum",
                    "list only this node in --quorum, or omit --join");
        }
        if ((quorum != null && quorum.isBlank()) || (join != null && join.isBlank())) {
            throw CommandFailure.usage(
                    "--quorum or --join has no addresses", "add them, or omit the option to run a single node");
        }
        sources.cluster(quorum, join);
    }

    /** Returns the settings from all sources. If several are invalid, each is printed on a line of its own. */
    BrokerConfig config(Terminal terminal) {
        var sources = new BrokerConfigSources().byDefault("console.listener", "auto");
        try {
            if (configFile != null) {
                sources.file(configFile);
            }
            sources.environment(System.getenv());
            settings.forEach(sources::set);
            if (givenData != null) {
                sources.flag("log.dirs", directory(givenData), "--data");
            }
            if (!listen.isEmpty()) {
                sources.flag("listeners", listeners(listen), "--listen");
            }
            if (console != null) {
                sources.flag("console.listener", console, "--console");
            }
            if (schemas != null) {
                sources.flag("schemas.listener", schemas, "--schemas");
            }
            if (nodeId != null) {
                sources.flag("node.id", String.valueOf(nodeId), "--node-id");
            }
            addClusterFlags(sources);
            return sources.securityOfDataDirectory(Path.of(DEFAULT_DATA)).load();
        } catch (ConfigException e) {
            if (e.count() == 1) {
                throw CommandFailure.usage(e.getMessage(), "");
            }
            e.getMessage().lines().forEach(line -> terminal.err().println("error: " + line));
            throw CommandFailure.usage(e.count() + " settings cannot be used", "see the lines above");
        }
    }

    private static String directory(String data) {
        if (data.startsWith("-")) {
            throw CommandFailure.usage(
                    "--data " + data + " looks like a flag", "if it is a directory, write ./" + data);
        }
        return data;
    }

    /**
     * Returns the value of the setting {@code listeners}. The first listener is called PLAINTEXT, the next PLAINTEXT_2
     * and so on.
     */
    private static String listeners(List<String> addresses) {
        List<String> listeners = new ArrayList<>();
        for (String address : addresses) {
            String name = listeners.isEmpty() ? "PLAINTEXT" : "PLAINTEXT_" + (listeners.size() + 1);
            listeners.add(name + "://" + address);
        }
        return String.join(",", listeners);
    }

    private static void makeDirectory(Path data) {
        try {
            PrivateDirectory.create(data);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "--data " + data + ": cannot create this directory (" + FailureText.of(e) + ")",
                    "choose a directory that this user can write to");
        }
        if (!Files.isWritable(data)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "--data " + data + ": this user cannot write to the directory",
                    "change its permissions or choose another");
        }
    }
}
