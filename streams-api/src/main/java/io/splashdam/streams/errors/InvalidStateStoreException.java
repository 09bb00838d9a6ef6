package io.splashdam.streams.errors;

/** A store cannot be asked now; its subclasses say whether waiting helps. */
public class InvalidStateStoreException extends StreamsException {
    private static final long serialVersionUID = 1L;

    public InvalidStateStoreException(String message) {
        super(message);
    }
}
