package io.splashdam.streams.errors;

import java.util.List;

/** Reports that internal topics do not exist. It is never thrown, because missing ones are created. */
public class MissingInternalTopicsException extends StreamsException {
    private static final long serialVersionUID = 1L;

    // Lists of names are serializable in practice.
    @SuppressWarnings("serial")
    private final List<String> topics;

    /** Creates an exception with a message and the names of the topics. */
    public MissingInternalTopicsException(String message, List<String> topics) {
        super(message);
        this.topics = topics;
    }

    /** Returns the names of the missing topics. */
    public List<String> topics() {
        return topics;
    }
}
