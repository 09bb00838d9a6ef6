package io.splashdam.connect.internal.http.sink;

import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.failure.ShownAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds the settings of {@code HttpSink}, which documents them. */
public record HttpSinkOptions(
        Target target, Format format, @Nullable BulkOperations bulk, InstantSource clock) {
    /** Holds the settings of {@code HttpTarget}. */
    public record Target(URI url, Map<String, String> headers, boolean isCompressed, int timeoutMs) {
        /** Returns the server for messages. The path and the query of a webhook are its secret. */
        @Override
        public String toString() {
            return ShownAddress.origin(url.toString());
        }

        /** Removes the path and the query from a text of the server, which may quote them. */
        String hideUrl(String text) {
            String hidden = text;
            for (String part : Arrays.asList(url.getRawQuery(), url.getQuery(), url.getRawPath(), url.getPath())) {
                if (part != null && part.length() > 1) {
                    // JSON may have a backslash before each slash.
                    hidden = hidden.replace(part, Secret.HIDDEN).replace(part.replace("/", "\\/"), Secret.HIDDEN);
                }
            }
            return hidden;
        }
    }

    /** Specifies the content of a request. */
    public enum Format {
        SINGLE,
        LINES,
        BULK
    }
}
