package io.splashdam.streams.errors;

/** Thrown when a changelog or a repartition topic has the wrong number of partitions. */
public class MisconfiguredInternalTopicException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public MisconfiguredInternalTopicException(String message) {
        super(message);
    }
}
