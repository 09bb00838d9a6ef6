package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.console.Page;

/** Thrown for a request whose signature or body is not accepted. The message is the reason, in one line. */
final class RefusedRequest extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    RefusedRequest(int status, String reason) {
        super(reason);
        this.status = status;
    }

    Page response() {
        return Responses.notWritten(status, String.valueOf(getMessage()));
    }
}
