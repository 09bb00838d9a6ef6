package io.splashdam.broker.console;

import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request.
 *
 * @param uri has a path that begins with a slash
 * @param headers returns the value of a header, or null
 * @param body the body of the request; null for GET and HEAD
 */
public record Request(
        String method,
        URI uri,
        Function<String, @Nullable String> headers,
        InetAddress peer,
        boolean isTls,
        @Nullable ByteBuffer body) {
    /** The beginning of the paths of the JSON API, which accept POST. */
    public static final String API = "/api/";

    /** The beginning of the path of a {@link SourceEndpoint}, which accepts POST and OPTIONS. */
    public static final String SOURCES = "/sources/";

    /** The size above which a body is refused. */
    public static final int MAX_BODY_BYTES = 2 << 20;

    /** Creates a POST request if there is a body, and otherwise a GET request. */
    public Request(
            URI uri,
            Function<String, @Nullable String> headers,
            InetAddress peer,
            boolean isTls,
            @Nullable ByteBuffer body) {
        this(body == null ? "GET" : "POST", uri, headers, peer, isTls, body);
    }

    /** Returns true for the JSON API. */
    public boolean isApi() {
        return uri.getRawPath().startsWith(API);
    }

    /** Returns true for the paths of sources. */
    public boolean isOfSource() {
        return uri.getRawPath().startsWith(SOURCES);
    }

    /** Returns true for the paths that a {@link WebConsole} serves. */
    public boolean isOfWebConsole() {
        return isApi() || uri.getRawPath().equals("/") || uri.getRawPath().startsWith("/web/");
    }

    /** Returns the decoded segments of the path. There are none for {@code /}. */
    public List<String> path() {
        String path = uri.getRawPath().substring(1);
        return path.isEmpty()
                ? List.of()
                : Stream.of(path.split("/", -1))
                        // Clients resolve the names . and .. unless a semicolon follows them.
                        .map(segment ->
                                segment.equals(".;") || segment.equals("..;") ? segment.replace(";", "") : segment)
                        .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
                        .toList();
    }

    /** Returns true for {@code /health} and {@code /ready}, which need no login and must not wait for other pages. */
    public boolean isProbe() {
        return uri.getRawPath().equals("/health") || uri.getRawPath().equals("/ready");
    }

    /** Returns a copy without the header {@code Authorization}. */
    Request withoutLogin() {
        return new Request(
                method,
                uri,
                name -> name.equalsIgnoreCase("Authorization") ? null : headers.apply(name),
                peer,
                isTls,
                body);
    }

    /** Returns the address of the same page on another server, which is given as {@code host:port}. */
    public String on(String server) {
        String query = uri.getRawQuery();
        return (isTls ? "https://" : "http://") + server + uri.getRawPath() + (query == null ? "" : "?" + query);
    }
}
