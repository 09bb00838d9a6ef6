package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Reports that no broker can be reached. It is never thrown, because an application waits for its brokers. */
public class BrokerNotFoundException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public BrokerNotFoundException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public BrokerNotFoundException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Creates an exception with a cause. */
    public BrokerNotFoundException(Throwable cause) {
        super(cause);
    }
}
