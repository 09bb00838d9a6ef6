package io.splashdam.pipeline.internal.plugin;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Represents a distributed worker of Kafka Connect. Its methods are called one after the other, with its class loader as
 * that of the thread. They may block, and end if the thread is interrupted.
 */
public interface PluginWorker {
    /** The setting with further host names of the REST API, separated by commas. */
    String HOST_NAMES = "rest.host.names";

    /** The setting of a worker that is {@code false} if the user protects its port in another way. */
    String LOGIN_REQUIRED = "rest.login.required";

    /**
     * Holds what a worker gets from its process.
     *
     * @param settings those of Kafka's worker. No other process that is alive may have the same {@code client.id}
     * @param administrators who may use the REST API
     * @param declared the connectors of a pipeline, which replace its stored ones; empty outside of a pipeline
     */
    record Context(
            Map<String, String> settings,
            HttpUsers administrators,
            List<PluginDefinition> declared,
            Secrets secrets,
            Listener listener) {}

    /**
     * Describes the topics whose existing data a starting pipeline waits for.
     *
     * @param marks has each of these topics, with the headers that its records get meanwhile
     * @param first the topics that get their first snapshot
     */
    record Snapshot(Map<String, Map<String, byte[]>> marks, Set<String> first, boolean isEnding) {
        public static final Snapshot NONE = new Snapshot(Map.of(), Set.of(), false);
    }

    /** Called on the worker's threads. */
    interface Listener {
        /** Receives all connectors at regular intervals. */
        void onReports(List<ConnectorReport> reports);

        /** Called when a connector or one of its tasks fails in this process. */
        void onConnectorFailure(String connector, Throwable cause);

        /** Called when the worker as a whole has stopped working. */
        void onFailure(Throwable cause);

        /** Called before a task of a sink gets the records behind a gap. */
        void onGap(Gap gap);
    }

    /**
     * Says that the consumer of a sink has passed over some offsets. They may be those of deleted records, or only of transaction markers.
     *
     * @param fetched the offset before which the worker has got all records of the partition, or -1 if it has got none
     */
    record Gap(String group, String topic, int partition, long fetched) {}

    /**
     * Loads the plugins, binds the port and validates the declared connectors. Returns the URL of the REST API.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    String open(Context context) throws Exception;

    /** Stores the declared connectors and joins the other workers. Returns when requests are served, and the snapshot has ended. */
    void start(Snapshot snapshot) throws Exception;

    /** Blocks until each declared source has been {@linkplain PluginDefinition#quietMs quiet}, and has been stopped. */
    void endSources() throws Exception;

    /** Blocks until the declared sinks have committed all records that their topics have now. */
    void drain() throws Exception;

    /** Commits, and stops whatever has been started. */
    void stop();
}
