package io.splashdam.broker.log.disk;

import java.io.IOException;

/** Thrown if a running broker already uses the data directory. */
public final class DirectoryInUseException extends IOException {
    private static final long serialVersionUID = 1L;

    DirectoryInUseException(Object directory) {
        super("data=" + directory
                + " is in use by another broker or pipeline: stop that one, or choose another directory");
    }
}
