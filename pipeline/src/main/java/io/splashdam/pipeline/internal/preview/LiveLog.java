package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;

/** Gives access to the log of the live pipeline. Used by one thread. */
public interface LiveLog {
    /** Returns a client that is valid until {@link #release}. */
    LogClient client();

    /** Returns true if the {@link #client} shows a running broker as it was at one moment. */
    default boolean isSnapshot() {
        return false;
    }

    /** Gives up a snapshot, or the lock of a data directory. The next {@link #client} shows the log as it is then. */
    default void release() {}

    /** Returns a client with the settings of a pipeline that the caller has to close. */
    static LogClient connect(LogClient connection, PipelineDefinition definition) {
        // A consumer waits for its last fetch when it is closed.
        LogClient client =
                connection.withSettings(definition.clientSettings()).withSettings(Map.of("fetch.max.wait.ms", 10));
        client.retain();
        return client;
    }
}
