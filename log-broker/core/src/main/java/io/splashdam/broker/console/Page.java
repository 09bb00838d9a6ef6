package io.splashdam.broker.console;

import io.splashdam.broker.access.HttpGuard;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response. Its body is sent in UTF-8.
 *
 * @param location the address to which the client is redirected; null if there is none
 * @param retryAfterSeconds when the client may repeat its request; 0 if that is not known
 * @param headers further headers of the response
 */
public record Page(
        int status,
        String contentType,
        String body,
        @Nullable String location,
        long retryAfterSeconds,
        Map<String, String> headers) {
    public static final int OK = 200;
    public static final int TEMPORARY_REDIRECT = 307;
    public static final int BAD_REQUEST = 400;
    public static final int FORBIDDEN = 403;
    public static final int NOT_FOUND = 404;
    public static final int METHOD_NOT_ALLOWED = 405;
    public static final int CONFLICT = 409;
    public static final int TOO_LARGE = 413;
    public static final int UNSUPPORTED_MEDIA_TYPE = 415;
    public static final int TOO_MANY_REQUESTS = 429;
    public static final int SERVER_ERROR = 500;
    public static final int UNAVAILABLE = 503;

    private static final String JSON = "application/json; charset=utf-8";

    /** Returns a page with status 200. The media type is given without a character set. */
    public static Page of(String mediaType, String body) {
        return new Page(OK, mediaType + "; charset=utf-8", body, null, 0, Map.of());
    }

    /** Returns a page with a JSON document. */
    public static Page json(int status, Object document) {
        return new Page(status, JSON, document + "\n", null, 0, Map.of());
    }

    /** Returns a page that says what is wrong. */
    public static Page error(int status, String reason) {
        return json(status, new JsonObject().with("error", reason));
    }

    /** Returns a page that refuses a request. A browser shows the response to a failed login itself, so it gets plain text. */
    public static Page refusal(Request request, int status, String reason) {
        String accepted = request.headers().apply("Accept");
        if (status != HttpGuard.UNAUTHORIZED || accepted == null || !accepted.contains("text/html")) {
            return error(status, reason);
        }
        String text = reason.replaceFirst("\\.?$", ".") + "\nReload the page to try again.\n";
        return new Page(status, "text/plain; charset=utf-8", text, null, 0, Map.of());
    }

    /** Returns the same page with the header {@code Retry-After}. */
    public Page withRetryAfter(long seconds) {
        return new Page(status, contentType, body, location, seconds, headers);
    }

    /** Returns the same page with these further headers. */
    public Page withHeaders(Map<String, String> further) {
        return new Page(status, contentType, body, location, retryAfterSeconds, further);
    }

    /** Returns a page that sends the client to another address. */
    public static Page redirect(String location) {
        return new Page(
                TEMPORARY_REDIRECT, JSON, new JsonObject().with("location", location) + "\n", location, 0, Map.of());
    }
}
