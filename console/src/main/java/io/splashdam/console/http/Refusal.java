package io.splashdam.console.http;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;

/** Ends a request with a status code and one sentence for the user. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int MAX_CHARS = 1_000;

    private final int status;
    private final long retryAfterSeconds;

    /** Creates a refusal with a status of HTTP. */
    public Refusal(int status, String message) {
        this(status, message, 0);
    }

    Refusal(int status, String message, long retryAfterSeconds) {
        super(message.length() > MAX_CHARS ? message.substring(0, MAX_CHARS) + "…" : message, null, false, false);
        this.status = status;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    /** Returns the refusal of invalid input. */
    public static Refusal badRequest(String message) {
        return new Refusal(Page.BAD_REQUEST, message);
    }

    /** Returns the refusal of something that the user may not do. */
    public static Refusal forbidden(String message) {
        return new Refusal(Page.FORBIDDEN, message);
    }

    /** Returns the refusal of something that does not exist. */
    public static Refusal notFound(String message) {
        return new Refusal(Page.NOT_FOUND, message);
    }

    /** Returns the refusal of a change that does not fit the current state. */
    public static Refusal conflict(String message) {
        return new Refusal(Page.CONFLICT, message);
    }

    /** Returns the refusal of something that may succeed later. */
    public static Refusal unavailable(String message) {
        return new Refusal(Page.UNAVAILABLE, message);
    }

    public Page toPage(Request request) {
        return Page.refusal(request, status, getMessage()).withRetryAfter(retryAfterSeconds);
    }

    public int status() {
        return status;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
