package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** What users of an application can catch by one name. */
public class StreamsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StreamsException(String message) {
        super(message);
    }

    public StreamsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
