package io.splashdam.broker.log.disk;

import java.io.IOException;

/** Thrown if a data directory cannot be used. The message is one line that states the reason and what to do. */
public final class DirectoryUnusableException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for the operator. */
    public DirectoryUnusableException(String message) {
        super(message);
    }
}
