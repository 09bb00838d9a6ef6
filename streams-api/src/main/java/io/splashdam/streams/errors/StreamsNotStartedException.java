package io.splashdam.streams.errors;

/** The application has not been started: its stores can be asked once it runs. */
public class StreamsNotStartedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    public StreamsNotStartedException(String message) {
        super(message);
    }
}
