package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.SourceEndpoint;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Represents a source to which clients send their records over HTTP (docs/internals/design/connectors.md). It runs in
 * every process, and lives as long as its task, so that it also responds while no {@link Source} is open. Thread-safe.
 */
public interface Receiver extends SourceEndpoint {
    /** Opens a source that passes on the waiting requests. The task commits after each poll. */
    Source open() throws IOException;

    /** Refuses the waiting requests and all later ones, and waits for the responses to those that are being committed. */
    void stop();

    /** Creates receivers. A {@link SourceConnector} implements it, and is then not opened. */
    interface Factory {
        Receiver create(Context context);

        /** Returns the text that opens the other pages of the source's ports, or null if the source has no secret. */
        @Nullable
        String portToken();
    }

    /** Holds the reason for which a topic does not accept a record. */
    record Refusal(boolean isTooLarge, String reason) {}

    /** Gives a receiver access to its task. Any thread may call the methods, except {@link #refusal} and {@link #awaitTurn}. */
    interface Context {
        /** Returns the name of the source. */
        String name();

        String topic();

        ConnectorState state();

        /** Returns true if the source ends at once, as in a run. */
        boolean isOnce();

        /** Returns true if an HTTP server passes requests to the receiver. */
        boolean hasServer();

        /** Returns the users with WRITE on the topic. */
        HttpUsers writers();

        /** Makes the task poll its source without waiting for {@code poll.interval.ms}. */
        void pollNow();

        /**
         * Waits until the processes that have called this method earlier have committed. Those that call it later wait for the commit of
         * this poll. It must precede the first record of a poll. Returns false at once if the log has only this process.
         */
        boolean awaitTurn() throws RetriableFailure;

        /** Opens a reader of the topic that begins at a time. The caller closes it. */
        TopicTail follow(long fromMs);

        /** Returns null if the topic accepts a record. Writes nothing, and may only be called during a poll. */
        @Nullable
        Refusal refusal(SourceRecord record);
    }
}
