package io.splashdam.streams.errors;

/** Stores are being restored or are on their way to another instance: ask again. */
public class StreamsRebalancingException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    public StreamsRebalancingException(String message) {
        super(message);
    }
}
