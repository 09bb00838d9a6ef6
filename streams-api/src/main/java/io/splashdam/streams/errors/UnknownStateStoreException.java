package io.splashdam.streams.errors;

/** No store of the topology has this name: waiting does not help. */
public class UnknownStateStoreException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    public UnknownStateStoreException(String message) {
        super(message);
    }
}
