package io.splashdam.run;

import io.splashdam.engine.runtime.LogClient;
import io.splashdam.engine.topology.ConnectorRef;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs the connectors of a topology or of a pipeline file. This module does not contain connectors, so the
 * implementation is loaded with {@link java.util.ServiceLoader}.
 */
public interface ConnectorLauncher {
    /**
     * Creates missing topics and starts the connectors.
     *
     * @param applicationId the id of the application, which the connectors use for their offsets
     * @param logClient the log on which they run
     * @param connectorRefs the connectors of the topology
     * @param definitions the lines of the file that begin with {@code source.} or {@code sink.}
     * @param isOnce true if the sources stop when they have read all existing data
     * @param onFailure called with a message of one line when a connector has failed; may be called by any thread
     * @throws IllegalArgumentException if a definition is invalid, with a message of one line
     */
    RunningConnectors start(
            String applicationId,
            LogClient logClient,
            List<ConnectorRef> connectorRefs,
            Map<String, String> definitions,
            boolean isOnce,
            Consumer<String> onFailure);

    /** Controls the running connectors. Thread-safe. */
    interface RunningConnectors extends AutoCloseable {
        /** Returns true if all sources have stopped at the end of their data. */
        boolean isExhausted();

        /** Returns true if the sinks have written all records that their topics contain now. */
        boolean isWritten();

        /** Returns the progress of each connector since the start. */
        List<RecordCounts> done();
    }

    /**
     * Describes the progress of a connector.
     *
     * @param name the name of the connector
     * @param isSource true for a source, false for a sink
     * @param records the number of committed records that a source has read or a sink has written
     * @param rejected the number of invalid records, which were skipped
     */
    record RecordCounts(String name, boolean isSource, long records, long rejected) {}
}
