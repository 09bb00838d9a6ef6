package io.splashdam.connect.internal.http.sink;

import io.splashdam.broker.failure.ShownAddress;
import io.splashdam.http.HttpSender;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Sends requests to a server, and separates temporary failures from permanent ones. Used by one thread. */
final class RequestSender {
    private static final String GZIP = "gzip";

    /** Only the first line of a response is shown, unless it has the results of a bulk request. */
    static final int SHOWN_RESPONSE_BYTES = 64 << 10;

    private final HttpSinkOptions.Target target;
    private final InstantSource clock;
    private final HttpSender client = new HttpSender(null);

    RequestSender(HttpSinkOptions.Target target, InstantSource clock) {
        this.target = target;
        this.clock = clock;
    }

    /** A response that shows whether the server has accepted the request. */
    record Response(int status, byte[] body, String description) {
        boolean isAccepted() {
            return status < 300;
        }
    }

    /**
     * Sends a request. Returns the response if the server has accepted the request, or has rejected its content with
     * 400, 413 or 422.
     *
     * @param maxResponseBytes the rest of a longer response is not read
     * @throws RetriableFailure if the server may accept the request later
     * @throws IOException if the server would reject every request
     */
    Response post(byte[] body, Map<String, String> headers, int maxResponseBytes) throws IOException {
        HttpResponse<byte[]> response = send(body, headers, maxResponseBytes);
        int status = response.statusCode();
        byte[] content = content(response, maxResponseBytes);
        String description = target + " answered " + status + " "
                + Text.firstLine(target.hideUrl(new String(content, StandardCharsets.UTF_8)));
        // With 409, a receiver says that it is still working on an earlier request with this Idempotency-Key.
        if (status == 408 || status == 409 || status == 429 || status >= 500) {
            throw new RetriableFailure(description, null, retryAfterMs(response));
        }
        if (status >= 300 && status < 400) {
            throw new IOException(target + " redirects with " + status + " to "
                    + redirection(response)
                    + "; set url to the address that accepts the records");
        }
        if (status >= 300 && status != 400 && status != 413 && status != 422) {
            throw new IOException(description + "; check url and the headers");
        }
        return new Response(status, content, description);
    }

    private static String redirection(HttpResponse<byte[]> response) {
        return response.headers()
                .firstValue("Location")
                .map(location -> location.matches("\\w+://.*") ? ShownAddress.origin(location) : "another path")
                .orElse("no address");
    }

    private long retryAfterMs(HttpResponse<byte[]> response) {
        return response.headers()
                .firstValue("Retry-After")
                .map(text -> RetryAfter.ms(text, clock.instant()))
                .orElse(0L);
    }

    private HttpResponse<byte[]> send(byte[] body, Map<String, String> headers, int maxResponseBytes)
            throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(target.url());
        headers.forEach(request::setHeader);
        if (target.isCompressed()) {
            request.setHeader("Content-Encoding", GZIP).setHeader("Accept-Encoding", GZIP);
        }
        target.headers().forEach(request::setHeader);
        request.POST(HttpRequest.BodyPublishers.ofByteArray(target.isCompressed() ? compressed(body) : body));
        try {
            return client.send(request, Duration.ofMillis(target.timeoutMs()), _ -> new FirstBytes(maxResponseBytes));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(target + ": interrupted", e);
        } catch (IOException e) {
            // The connection was refused or lost, or the request timed out.
            String message = e.getMessage();
            throw new RetriableFailure(
                    target + ": " + (message == null ? e.getClass().getSimpleName() : message), e);
        }
    }

    private static byte[] compressed(byte[] body) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(body);
        }
        return compressed.toByteArray();
    }

    /**
     * Returns the content, decompressed if necessary: proxies compress responses even if the client has not asked for
     * it. Returns nothing for incomplete compressed content.
     */
    private static byte[] content(HttpResponse<byte[]> response, int maxBytes) {
        boolean isCompressed =
                response.headers().firstValue("Content-Encoding").orElse("").equalsIgnoreCase(GZIP);
        if (!isCompressed) {
            return response.body();
        }
        try (GZIPInputStream gzip = new GZIPInputStream(new ByteArrayInputStream(response.body()))) {
            return gzip.readNBytes(maxBytes);
        } catch (IOException e) {
            return new byte[0];
        }
    }
}
