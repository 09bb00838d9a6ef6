package io.splashdam.streams.engine.app;

import io.splashdam.state.StateException;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.errors.LockException;
import io.splashdam.streams.errors.MisconfiguredInternalTopicException;
import io.splashdam.streams.errors.MissingSourceTopicException;
import io.splashdam.streams.errors.ProcessorStateException;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.errors.TopologyException;

/** Converts the failures of the engine into the exceptions that Kafka Streams throws in the same situations. */
public final class KafkaExceptions {
    private KafkaExceptions() {}

    /** Returns a {@link StreamsException} for an exception. An {@link Error} is returned as it is. */
    public static Throwable of(Throwable failure) {
        return failure instanceof RuntimeException exception ? of(exception) : failure;
    }

    /** Returns the exception that an application for Kafka Streams expects. */
    public static StreamsException of(RuntimeException failure) {
        if (failure instanceof StartFailure start) {
            return ofStart(start);
        }
        if (failure instanceof StreamsException known) {
            return known;
        }
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof StateException) {
            return new ProcessorStateException(message, failure);
        }
        boolean wrapsClient = failure instanceof LogAccessFailure || failure instanceof CommitFailure;
        // Handlers look for the exception of the client in the direct cause.
        return wrapsClient && failure.getCause() != null
                ? new StreamsException(message, failure.getCause())
                : new StreamsException(failure);
    }

    private static StreamsException ofStart(StartFailure failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure.kind()) {
            case MISSING_SOURCE_TOPIC -> new MissingSourceTopicException(message);
            case INVALID_TOPOLOGY -> new TopologyException(message);
            case MISCONFIGURED_INTERNAL_TOPIC -> new MisconfiguredInternalTopicException(message);
            case LOCKED_STATE_DIRECTORY -> new LockException(message);
            case UNUSABLE_STATE_DIRECTORY -> new ProcessorStateException(message);
            case CHANGED_STATE, OTHER -> failure;
        };
    }
}
