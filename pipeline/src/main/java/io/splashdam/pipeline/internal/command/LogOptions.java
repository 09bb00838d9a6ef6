package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineFile;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options that select the log of a pipeline and override its keys. */
final class LogOptions {
    @Option(
            names = "--embedded",
            paramLabel = "DIR",
            description = "Start a broker in this process, with its data in DIR (default for a pipeline: ./ID-data).")
    private @Nullable String embedded;

    @Option(
            names = {"--bootstrap", "--bootstrap-server"},
            paramLabel = "HOST:PORT",
            description = "Use a cluster of Splashdam or Apache Kafka.")
    private @Nullable String bootstrap;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "A client.properties with the address, TLS settings and credentials for the cluster."
                    + " All other settings take precedence.")
    private @Nullable Path clientFile;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A key of the pipeline, such as application.id, num.stream.threads, topic.NAME.partitions or"
                    + " state.dir (default: DIR/streams with --embedded, otherwise ./splashdam-streams)."
                    + " broker.KEY configures the embedded broker. With --bootstrap, security.*, sasl.*, ssl.*,"
                    + " consumer.*, producer.*, admin.*, cluster.timeout.ms and replication.factor configure"
                    + " the clients. Repeatable.")
    private List<String> settings = new ArrayList<>();

    private boolean isDefaultDirectory;

    /**
     * Returns all keys of a pipeline. The command line takes precedence.
     *
     * @param declared the keys of the file or the builder
     * @param ofOtherOptions the keys that the other options of the command stand for
     */
    Map<String, String> keys(Map<String, String> declared, Map<String, String> ofOtherOptions) {
        Map<String, String> options = new HashMap<>(ofOtherOptions);
        // A null value adds no entry.
        options.computeIfAbsent("embedded", key -> embedded);
        options.computeIfAbsent("bootstrap", key -> bootstrap);
        return PipelineFile.keys(clientFile, declared, settings, options);
    }

    /** Returns the same keys as {@link #keys}, and an embedded broker if they name no log. */
    Map<String, String> keysWithLog(Map<String, String> declared, Map<String, String> ofOtherOptions) {
        Map<String, String> all = keys(declared, ofOtherOptions);
        if (!all.containsKey("bootstrap")) {
            // Two pipelines in one working directory must not share their topics by accident.
            isDefaultDirectory = all.putIfAbsent("embedded", all.get("application.id") + "-data") == null;
        } else if (!ofOtherOptions.containsKey("listen")) {
            // The pipeline has declared this port for its embedded broker.
            all.remove("listen");
        }
        return all;
    }

    /** Returns true if {@link #keysWithLog} has chosen a directory in the working directory. */
    boolean isDefaultDirectory() {
        return isDefaultDirectory;
    }

    /** Adds the default of {@code state.dir} to the keys, and returns their settings or throws a {@code PipelineException}. */
    static PipelineSettings settings(Map<String, String> keys, boolean needsLog) {
        String embedded = keys.get("embedded");
        keys.putIfAbsent("state.dir", stateDirectory(embedded).toString());
        PipelineSettings settings = PipelineSettings.of(keys, needsLog);
        if (!needsLog) {
            return settings;
        }
        if (embedded == null && keys.containsKey("schemas")) {
            throw PipelineSettings.usage(
                    "--schemas requires --embedded; for the registry of a cluster, set schema.registry.url");
        }
        if (embedded != null && settings.bootstrap() != null) {
            throw PipelineSettings.usage("--embedded and --bootstrap exclude each other");
        }
        if (embedded == null && settings.listen() != null) {
            throw PipelineSettings.usage("--listen requires --embedded");
        }
        return settings;
    }

    /** Returns the default of {@code state.dir} for the value of {@code --embedded}. */
    static Path stateDirectory(@Nullable String embedded) {
        return embedded == null
                ? Path.of("splashdam-streams")
                : PipelineSettings.diskPath("embedded", embedded).resolve("streams");
    }

    @Nullable
    String embedded() {
        return embedded;
    }

    @Nullable
    String bootstrap() {
        return bootstrap;
    }

    @Nullable
    Path clientFile() {
        return clientFile;
    }

    List<String> settings() {
        return settings;
    }
}
