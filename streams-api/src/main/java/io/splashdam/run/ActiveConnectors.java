package io.splashdam.run;

import io.splashdam.engine.runtime.LogClient;
import io.splashdam.engine.topology.ConnectorRef;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The connectors of this process while they run. There are none if the pipeline has none. If a connector fails, the
 * pipeline stops.
 */
final class ActiveConnectors {
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private ConnectorLauncher.@Nullable RunningConnectors running;

    private ActiveConnectors() {}

    /**
     * Starts the connectors.
     *
     * @param isOnce true if the sources stop when they have read all existing data
     * @param onFailure stops the rest of the pipeline; may be called by any thread
     */
    static ActiveConnectors start(
            String applicationId,
            LogClient logClient,
            List<ConnectorRef> connectorRefs,
            Map<String, String> definitions,
            boolean isOnce,
            Runnable onFailure) {
        ActiveConnectors activeConnectors = new ActiveConnectors();
        if (!definitions.isEmpty() || !connectorRefs.isEmpty()) {
            ConnectorLauncher launcher = ServiceLoader.load(
                            ConnectorLauncher.class, ActiveConnectors.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(() -> new RunFailure(
                            RunFailure.FAILED,
                            "the connectors are not installed; add splashdam-connectors to the class path"));
            activeConnectors.running = launcher.start(
                    applicationId, logClient, connectorRefs, definitions, isOnce, line -> {
                        activeConnectors.failure.compareAndSet(null, line);
                        onFailure.run();
                    });
        }
        return activeConnectors;
    }

    boolean isExhausted() {
        return running == null || running.isExhausted();
    }

    boolean isWritten() {
        return running == null || running.isWritten();
    }

    List<ConnectorLauncher.RecordCounts> done() {
        return running == null ? List.of() : running.done();
    }

    void throwFailure() {
        String line = failure.get();
        if (line != null) {
            throw new RunFailure(RunFailure.FAILED, line);
        }
    }

    void close() {
        AutoCloseable open = running;
        if (open != null) {
            try {
                open.close();
            } catch (Exception e) {
                throw new RunFailure(RunFailure.FAILED, "closing the connectors failed: " + e.getMessage());
            }
        }
    }
}
