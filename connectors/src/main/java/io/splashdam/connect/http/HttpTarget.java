package io.splashdam.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.failure.ShownAddress;
import java.net.URI;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the server that receives the records.
 *
 * @param headers are sent with each request, such as {@code Authorization}
 * @param isCompressed {@code connection.compression}: true compresses requests with gzip
 * @param timeoutMs {@code timeout.ms}: how long to wait for the whole response before the request counts as failed
 *     and is retried
 */
public record HttpTarget(URI url, Map<String, String> headers, boolean isCompressed, int timeoutMs) {
    private static final int DEFAULT_TIMEOUT_MS = 30_000;

    /** Validates the URL and the timeout, and copies the headers. */
    public HttpTarget {
        headers = Map.copyOf(withLogin(headers, url.getUserInfo()));
        // The login has become a header.
        url = URI.create(url.toString().replaceFirst("^(\\w+://)[^/?#]*@", "$1"));
        headers.forEach((name, value) -> {
            // The client would refuse such a value with a message that contains it.
            if (value.contains("\n") || value.contains("\r")) {
                throw new IllegalArgumentException("header." + name + ": expected a value without a line break");
            }
        });
        if (timeoutMs < 1) {
            throw new IllegalArgumentException("timeout.ms=" + timeoutMs + ": expected at least 1");
        }
        if (url.getScheme() == null || !url.getScheme().startsWith("http") || url.getHost() == null) {
            throw new IllegalArgumentException(
                    "url=" + ShownAddress.origin(url.toString()) + ": expected http://host/… or https://host/…"
                            + (String.valueOf(url.getAuthority()).contains("_")
                                    ? "; Java does not accept an underscore in a host, so use another name or its IP address"
                                    : ""));
        }
    }

    private static Map<String, String> withLogin(Map<String, String> headers, @Nullable String login) {
        Map<String, String> all = new HashMap<>(headers);
        if (login != null && headers.keySet().stream().noneMatch("Authorization"::equalsIgnoreCase)) {
            all.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        }
        return all;
    }

    /** Returns a target with the default settings. */
    public static HttpTarget at(URI url) {
        return new HttpTarget(url, Map.of(), false, DEFAULT_TIMEOUT_MS);
    }

    /** Returns the scheme, the host and the port. The rest of the URL and the headers may contain secrets. */
    @Override
    public String toString() {
        return ShownAddress.origin(url.toString());
    }
}
