package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.console.Page;

/** Creates the responses of an {@code HttpSource}. Each of them says whether the records were written. */
final class Responses {
    private static final long RETRY_AFTER_SECONDS = 1;

    private Responses() {}

    static Page written(int records) {
        return Page.json(Page.OK, "{\"records\":" + records + "}");
    }

    static Page repeated(int records) {
        return Page.json(Page.OK, "{\"records\":" + records + ",\"repeated\":true}");
    }

    static Page notWritten(int status, String reason) {
        return Page.error(status, "Nothing was written: " + reason);
    }

    /** @param reason continues a sentence that begins with the name of the source */
    static Page unavailable(String source, String reason) {
        return notWritten(Page.UNAVAILABLE, "source " + source + " " + reason).withRetryAfter(RETRY_AFTER_SECONDS);
    }

    static Page full(String source) {
        return notWritten(
                        Page.TOO_MANY_REQUESTS,
                        "too many requests are waiting for source " + source + "; try again, with fewer at a time")
                .withRetryAfter(RETRY_AFTER_SECONDS);
    }

    /** The broker may have committed a transaction whose response was lost. */
    static Page unknown(String source) {
        return Page.error(
                        Page.SERVER_ERROR,
                        "The commit of source " + source + " has failed, and has written either all records or none;"
                                + " send them again, and see the log for the cause")
                .withRetryAfter(RETRY_AFTER_SECONDS);
    }
}
