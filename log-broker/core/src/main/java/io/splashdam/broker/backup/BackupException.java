package io.splashdam.broker.backup;

import java.io.IOException;

/** Thrown if a backup or restore fails. The message is one line that says what, where and what to do. */
public final class BackupException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Specifies the kind of failure, which decides the exit code of the commands. */
    public enum Reason {
        /** There is no data or no backup at the given place. */
        NOT_FOUND,
        /** The target has files already, or another process uses the directory. */
        CONFLICT,
        /** The running broker did not answer in time. */
        TIMED_OUT,
        /** The backup is incomplete or damaged, or the broker could not make a snapshot. */
        FAILED
    }

    /** Creates a failure with its line for the user. */
    public BackupException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Returns the category of the failure. */
    public Reason reason() {
        return reason;
    }
}
