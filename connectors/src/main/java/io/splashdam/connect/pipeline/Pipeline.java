package io.splashdam.connect.pipeline;

import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectorState;
import io.splashdam.connect.runtime.ConnectorStatus;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.runtime.HostBroker;
import io.splashdam.streams.engine.runtime.LogClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a topology together with its connectors.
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
 * A connector that fails does not stop the others. New records wait in its topic, {@link #status} returns the reason,
 * and {@link ConnectRunner#restart} continues. An embedded broker closes its pipelines before it stops. Thread-safe.
 */
public final class Pipeline implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Pipeline.class);

    private static final long CHECK_MS = 5;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final Topology topology;
    private final StreamsConfig config;
    private final LogClient logClient;
    private final KafkaStreams app;
    private final ConnectRunner connectors;
    private volatile Runnable leaveHost = () -> {};

    /**
     * Creates a pipeline. {@link #start} starts it.
     *
     * @param logClient is closed with the pipeline
     */
    public Pipeline(Topology topology, StreamsConfig config, LogClient logClient) {
        this.topology = topology;
        this.config = config;
        this.logClient = logClient;
        this.app = new KafkaStreams(topology.withoutConnectors(), config, logClient);
        this.connectors = new ConnectRunner(config.applicationId(), logClient);
    }

    /**
     * Creates the missing topics of the connectors, and starts the connectors and the topology.
     *
     * @throws RuntimeException as {@link KafkaStreams#start} does
     */
    public void start() {
        PipelineConnectors.start(connectors, logClient, topology.connectors(), Map.of(), false);
        app.start();
        HostBroker host = logClient.host();
        if (host != null) {
            leaveHost = host.beforeClose(this::close);
        }
        log.info(
                "Started pipeline {} with {} connectors",
                config.applicationId(),
                topology.connectors().size());
    }

    /** Returns the application that runs the topology. */
    public KafkaStreams app() {
        return app;
    }

    /** Returns the runner of the connectors, which can pause and restart them. */
    public ConnectRunner connectors() {
        return connectors;
    }

    /** Returns the status of each connector, in the order in which the topology uses them. */
    public List<ConnectorStatus> status() {
        return connectors.status();
    }

    /**
     * Waits until all sources have ended, and all their records were processed and written. Returns false if that does
     * not happen within the timeout or something fails. Sources end only if they were created with {@code once()}. For
     * programs that end, and for tests.
     */
    public boolean awaitExhausted(Duration timeout) throws InterruptedException {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        return await(connectors::isExhausted, deadlineNs)
                && app.awaitCaughtUp(Duration.ofNanos(deadlineNs - System.nanoTime()))
                && await(connectors::isWritten, deadlineNs);
    }

    private boolean await(BooleanSupplier condition, long deadlineNs) throws InterruptedException {
        boolean isMet = condition.getAsBoolean();
        while (!isMet && !hasFailed() && System.nanoTime() < deadlineNs) {
            Thread.sleep(CHECK_MS);
            isMet = condition.getAsBoolean();
        }
        return isMet;
    }

    private boolean hasFailed() {
        return app.state().hasCompletedShutdown()
                || status().stream().anyMatch(each -> each.state() == ConnectorState.FAILED);
    }

    /** Commits and stops the topology, for which it waits up to 30 seconds, and then stops the connectors. */
    @Override
    public void close() {
        try {
            app.close(CLOSE_TIMEOUT);
        } finally {
            connectors.close();
            // Closes the log client again, because connectors may have used it after the application had closed it.
            logClient.close();
            leaveHost.run();
        }
    }
}
