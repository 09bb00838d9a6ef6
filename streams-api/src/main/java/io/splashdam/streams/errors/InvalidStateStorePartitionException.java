package io.splashdam.streams.errors;

/** The partition is not in this instance, or there is none of this number. */
public class InvalidStateStorePartitionException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    public InvalidStateStorePartitionException(String message) {
        super(message);
    }
}
