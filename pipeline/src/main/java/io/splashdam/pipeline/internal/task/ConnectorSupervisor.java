package io.splashdam.pipeline.internal.task;

import io.splashdam.streams.engine.operator.FailedRecord;
import org.jspecify.annotations.Nullable;

/**
 * Lets a pipeline decide what happens after a connector has failed (docs/internals/design/errors.md). Called by the
 * threads of the connectors.
 */
public interface ConnectorSupervisor {
    /** Lets each failure end its connector. */
    ConnectorSupervisor NONE = new ConnectorSupervisor() {};

    /** Returns true if temporary failures are retried without a limit. */
    default boolean isService() {
        return false;
    }

    /** Returns true if a failure only pauses the connector. */
    default boolean pausesOnFailure(String connector) {
        return false;
    }

    /** Returns the existing topic to which a user has allowed a bad record to be moved, or null. */
    default @Nullable String deadLetterTopic(String connector, FailedRecord record, String error) {
        return null;
    }

    /** @param record the record that can be skipped, or null */
    default void onPaused(String connector, String error, Throwable failure, @Nullable FailedRecord record) {}

    default void onRestarted(String connector) {}
}
