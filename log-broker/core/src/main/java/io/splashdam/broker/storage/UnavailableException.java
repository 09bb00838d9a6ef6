package io.splashdam.broker.storage;

import java.io.IOException;

/** Reports that a bucket does not respond or is overloaded. This says nothing about its objects, and a later call may succeed. */
public final class UnavailableException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
