package io.splashdam.schemas.client;

import org.apache.kafka.common.errors.SerializationException;

/** The registry has understood a request and refused it, so that repeating it would not help. */
public final class RegistryRefusal extends SerializationException {
    private static final long serialVersionUID = 1;

    private final int status;

    RegistryRefusal(int status, String message) {
        super(message);
        this.status = status;
    }

    /** Returns the HTTP status: 404 for an unknown id, subject or version, 409 for an incompatible schema. */
    public int status() {
        return status;
    }
}
