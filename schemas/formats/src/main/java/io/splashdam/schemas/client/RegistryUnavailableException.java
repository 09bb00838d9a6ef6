package io.splashdam.schemas.client;

import org.apache.kafka.common.errors.RetriableException;

/** The registry is away, overloaded, or refuses the login. That says nothing about a record or a schema. */
public final class RegistryUnavailableException extends RetriableException {
    private static final long serialVersionUID = 1;

    private final int status;

    RegistryUnavailableException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** Returns the HTTP status, or 0 if there was no response. */
    public int status() {
        return status;
    }
}
