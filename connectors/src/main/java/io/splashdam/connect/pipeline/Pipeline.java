package io.splashdam.connect.pipeline;

import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectorStatus;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs an application together with its connectors.
 *
 * <pre>{@code
 * builder.stream(Sources.of("lines", FileTail.of(Path.of("access.log"))), Consumed.with(Serdes.String(), Serdes.String()))
 *         .filter((key, line) -> line.contains(" 500 "))
 *         .to(Sinks.of("errors", FileSink.into(Path.of("errors"))), Produced.with(Serdes.String(), Serdes.String()));
 * try (Pipeline pipeline = new Pipeline(builder.build(), StreamsConfig.of("errors"), Embedded.on(splashdam))) {
 *     pipeline.start();
 *     pipeline.app().awaitEnd();
 * }
 * }</pre>
 *
 * Several processes can run the same pipeline on a cluster. They share the tasks of the application. Each connector, and
 * an application with {@code exchange=local}, runs in one elected process, and the others stand by.
 *
 * <p>A connector that fails does not stop the others. New records wait in its topic, {@link #status} returns the reason,
 * and {@link ConnectRunner#restart} continues. An embedded broker closes its pipelines before it stops. Thread-safe.
 */
public final class Pipeline implements AutoCloseable {
    private final PipelineInstance instance;

    /**
     * Creates a pipeline. {@link #start} starts it.
     *
     * @param connection is closed with the pipeline
     */
    public Pipeline(Topology topology, StreamsConfig config, LogConnection connection) {
        var app = new PipelineApplication(config.applicationId(), config, topology);
        var parts = new PipelineParts(app.name(), List.of(app), PipelineConnectors.of(app.topology()), List.of());
        this.instance = new PipelineInstance(parts, connection.unwrap(LogClient.class), Map.of());
    }

    /**
     * Runs all checks, creates the missing topics, and starts the application and the connectors.
     *
     * @throws RuntimeException as {@link KafkaStreams#start} does
     */
    public void start() {
        instance.start();
    }

    /** Returns the application. */
    public KafkaStreams app() {
        return instance.apps().get(0);
    }

    /** Returns the runner of the connectors, which can pause and restart them. */
    public ConnectRunner connectors() {
        return instance.connectors();
    }

    /** Returns the status of each connector, in the order in which the topology uses them. */
    public List<ConnectorStatus> status() {
        return connectors().status();
    }

    /**
     * Waits until all sources have ended, and all their records were processed and written. Returns false if that does
     * not happen within the timeout or something fails. Sources end only if they were created with {@code once()}. For
     * programs that end, and for tests.
     */
    public boolean awaitExhausted(Duration timeout) throws InterruptedException {
        return instance.awaitExhausted(timeout);
    }

    /** Commits and stops the application, for which it waits up to 30 seconds, and then stops the connectors. */
    @Override
    public void close() {
        instance.close();
    }
}
