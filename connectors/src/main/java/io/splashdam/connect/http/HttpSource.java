package io.splashdam.connect.http;

import io.splashdam.connect.format.JsonValues;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.task.Receiver;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Receives JSON at {@code /sources/NAME} on the HTTP servers of its pipeline: {@code source("orders", HttpSource.of("id"))}.
 * A POST request has one value, an array of values, or one value on each line. It gets the status 200 when all its records
 * are durable, and writes all of them or none.
 *
 * <p>Each process of the pipeline accepts requests. In a run to the end, the source ends at once. Immutable.
 */
public abstract sealed class HttpSource implements SourceConnector {
    private final @Nullable String key;
    private final @Nullable String token;

    private HttpSource(@Nullable String key, @Nullable String token) {
        this.key = key;
        this.token = token;
    }

    /** Returns a source whose records have the text of this field as their key. */
    public static HttpSource of(String key) {
        return new Receiving(key, null);
    }

    /** Returns a source whose records have no key. They all go to one partition. */
    public static HttpSource withoutKey() {
        return new Receiving(null, null);
    }

    /**
     * Returns a copy that requires the header {@code Authorization: Bearer TOKEN} in each request. Without a token, a source
     * requires the login of a user with WRITE on its topic. If the broker has no logins, it accepts only requests to localhost.
     *
     * @throws IllegalArgumentException if the token is null or blank, as when its environment variable is not set
     */
    public HttpSource withToken(@Nullable String token) {
        if (token == null || token.isBlank()) {
            throw new IllegalArgumentException(
                    "token is empty; expected a long random text, such as the output of openssl rand -hex 16");
        }
        return new Receiving(key, token.strip());
    }

    /** Returns the field that becomes the key, or null if the records have no keys. */
    public @Nullable String key() {
        return key;
    }

    /** Always fails. A pipeline opens this source together with its HTTP server. */
    @Override
    public Source open(Context context) throws IOException {
        throw new IOException("an HttpSource cannot be opened by another connector; add it to the pipeline itself");
    }

    @Override
    public String system() {
        return "http requests";
    }

    @Override
    public String position(String sourcePartition, String offset) {
        return "";
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TEXT_KEYS);
    }

    @Override
    public String fingerprint() {
        return key == null ? "http requests" : "http requests, key=" + key;
    }

    /** Keeps the internal interface out of the public API. */
    private static final class Receiving extends HttpSource implements Receiver.Factory {
        Receiving(@Nullable String key, @Nullable String token) {
            super(key, token);
        }

        @Override
        public Receiver create(Receiver.Context context) {
            return new HttpReceiver(context, new JsonValues(key()), new Senders(context, super.token));
        }
    }
}
