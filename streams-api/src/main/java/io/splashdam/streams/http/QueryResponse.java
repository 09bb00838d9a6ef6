package io.splashdam.streams.http;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response.
 *
 * @param status the HTTP status code
 * @param contentType the media type without the character set, which is always UTF-8
 * @param body the encoded content
 * @param location the address to which the client is redirected; null if there is none
 */
// Responses are never compared.
@SuppressWarnings("ArrayRecordComponent")
record QueryResponse(
        int status,
        String contentType,
        byte[] body,
        @Nullable String location) {
    static final int OK = 200;
    static final int TEMPORARY_REDIRECT = 307;
    static final int BAD_REQUEST = 400;
    static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int SERVER_ERROR = 500;
    static final int UNAVAILABLE = 503;

    static QueryResponse json(int status, Object content) {
        return new QueryResponse(status, "application/json", ResponseJson.bytes(content), null);
    }

    static QueryResponse text(String contentType, String content) {
        return new QueryResponse(OK, contentType, content.getBytes(StandardCharsets.UTF_8), null);
    }

    static QueryResponse redirect(String location) {
        return new QueryResponse(
                TEMPORARY_REDIRECT, "application/json", ResponseJson.bytes(Map.of("location", location)), location);
    }
}
