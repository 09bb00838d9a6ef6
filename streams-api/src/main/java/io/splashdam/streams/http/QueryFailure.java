package io.splashdam.streams.http;

/** Thrown when a request cannot be answered. The message is sent to the client and says what to do. */
final class QueryFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    QueryFailure(int status, String message) {
        super(message);
        this.status = status;
    }

    int status() {
        return status;
    }
}
