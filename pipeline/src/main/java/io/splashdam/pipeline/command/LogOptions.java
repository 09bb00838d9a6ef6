package io.splashdam.pipeline.command;

import io.splashdam.pipeline.definition.PipelineFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options that select the log of a pipeline and override its keys. */
public final class LogOptions {
    @Option(
            names = "--embedded",
            paramLabel = "DIR",
            description = "Start a broker in this process, with its data in DIR.")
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

    /**
     * Returns all keys of a pipeline. The command line takes precedence.
     *
     * @param declared the keys of the file or the builder
     * @param ofOtherOptions the keys that the other options of the command stand for
     */
    public Map<String, String> keys(Map<String, String> declared, Map<String, String> ofOtherOptions) {
        Map<String, String> options = new HashMap<>(ofOtherOptions);
        // A null value adds no entry.
        options.computeIfAbsent("embedded", key -> embedded);
        options.computeIfAbsent("bootstrap", key -> bootstrap);
        return PipelineFile.keys(clientFile, declared, settings, options);
    }

    public @Nullable String embedded() {
        return embedded;
    }

    public @Nullable String bootstrap() {
        return bootstrap;
    }

    public @Nullable Path clientFile() {
        return clientFile;
    }

    public List<String> settings() {
        return settings;
    }
}
