package io.splashdam.broker.producer;

/** Thrown when a producer snapshot is damaged or has an unknown format. The state can be rebuilt from the log. */
public final class CorruptSnapshotException extends Exception {
    private static final long serialVersionUID = 1L;

    CorruptSnapshotException(String message) {
        super(message);
    }
}
