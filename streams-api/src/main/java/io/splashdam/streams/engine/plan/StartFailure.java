package io.splashdam.streams.engine.plan;

import io.splashdam.streams.errors.StreamsException;

/** Thrown when an application cannot start. The message contains the cause and the solution. */
public final class StartFailure extends StreamsException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** Distinguishes the causes for which Kafka Streams has exceptions of their own. */
    public enum Kind {
        MISSING_SOURCE_TOPIC,
        INVALID_TOPOLOGY,
        MISCONFIGURED_INTERNAL_TOPIC,
        /** The topology does not match the state that earlier runs have left. */
        CHANGED_STATE,
        LOCKED_STATE_DIRECTORY,
        UNUSABLE_STATE_DIRECTORY,
        OTHER
    }

    /** Creates an exception with a message for the user. */
    public StartFailure(String message) {
        this(Kind.OTHER, message);
    }

    /** Creates an exception with a message for the user, and its cause. */
    public StartFailure(String message, Throwable cause) {
        super(message, cause);
        this.kind = Kind.OTHER;
    }

    /** Creates an exception of a certain kind, with a message for the user. */
    public StartFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Returns the kind of the cause. */
    public Kind kind() {
        return kind;
    }
}
