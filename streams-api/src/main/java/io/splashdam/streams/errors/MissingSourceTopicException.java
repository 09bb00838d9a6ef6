package io.splashdam.streams.errors;

/** Passed to the uncaught exception handler when a source topic does not exist. */
public class MissingSourceTopicException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public MissingSourceTopicException(String message) {
        super(message);
    }
}
