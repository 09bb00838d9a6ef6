package io.splashdam.app.run;

import io.splashdam.connect.pipeline.PipelineConnectors;
import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectorStatus;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.kstream.ConnectorRef;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The connectors of this process while they run. If one of them fails, the pipeline stops. */
final class ActiveConnectors {
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private final ConnectRunner runner;

    private ActiveConnectors(ConnectRunner runner) {
        this.runner = runner;
    }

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
        var active = new ActiveConnectors(new ConnectRunner(applicationId, logClient));
        active.runner.onFailure(failed -> {
            active.failure.compareAndSet(null, failed.name() + ": " + failed.error());
            onFailure.run();
        });
        PipelineConnectors.start(active.runner, logClient, connectorRefs, definitions, isOnce);
        return active;
    }

    boolean isExhausted() {
        return runner.isExhausted();
    }

    boolean isWritten() {
        return runner.isWritten();
    }

    List<ConnectorStatus> done() {
        return runner.status();
    }

    void throwFailure() {
        String line = failure.get();
        if (line != null) {
            throw new CommandFailure(ExitCode.FAILED, line, "");
        }
    }

    void close() {
        runner.close();
    }
}
