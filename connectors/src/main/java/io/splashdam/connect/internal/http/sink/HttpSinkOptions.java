package io.splashdam.connect.internal.http.sink;

import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds the settings of {@code HttpSink}, which documents them. */
public record HttpSinkOptions(
        Target target, Format format, @Nullable BulkOperations bulk, InstantSource clock) {
    /** Holds the settings of {@code HttpTarget}. */
    public record Target(URI url, Map<String, String> headers, boolean isCompressed, int timeoutMs) {}

    /** Specifies the content of a request. */
    public enum Format {
        SINGLE,
        LINES,
        BULK
    }
}
