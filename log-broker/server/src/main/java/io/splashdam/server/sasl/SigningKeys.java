package io.splashdam.server.sasl;

import io.splashdam.broker.config.security.OAuthConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.failure.ShownAddress;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;

/** Holds the public keys of an issuer of tokens (JWKS, RFC 7517). If they cannot be read again, the old ones stay. Thread-safe. */
final class SigningKeys {
    private static final RepeatLog log = RepeatLog.of(SigningKeys.class);
    private static final int TIMEOUT_MS = 5_000;
    private static final int MAX_BYTES = 1 << 20;

    /** Anyone can send a token with an unknown key, so this limits the requests to the issuer. */
    private static final long MIN_REFRESH_INTERVAL_MS = 10_000;

    private final URI url;
    private final Executor background;
    private final InstantSource clock;
    private volatile List<JsonWebKey> keys;

    // Guarded by this object, because all verifying threads may ask for a refresh.
    private CompletableFuture<Void> refreshing = CompletableFuture.completedFuture(null);
    private long refreshedMs;

    SigningKeys(OAuthConfig config, ScheduledExecutorService background, InstantSource clock) {
        this.url = config.keys();
        this.background = background;
        this.clock = clock;
        try {
            keys = read();
        } catch (IOException | JoseException | RuntimeException e) {
            throw new ConfigException(
                    "sasl.oauthbearer.jwks.endpoint.url",
                    shownUrl(),
                    "no keys can be read (" + reason(e) + "); check the URL and the identity provider");
        }
        var _ = background.scheduleWithFixedDelay(
                this::refresh, config.refreshMs(), config.refreshMs(), TimeUnit.MILLISECONDS);
    }

    List<JsonWebKey> current() {
        return keys;
    }

    /** Reads the keys again, unless that was asked for recently. Completes when they are as new as they may be. */
    synchronized CompletableFuture<Void> refreshSoon() {
        if (!refreshing.isDone()) {
            // Only one login waits for the issuer. The others reconnect, so that their tokens do not pile up.
            return CompletableFuture.failedFuture(new RejectedExecutionException("the signing keys are being read"));
        }
        if (Math.abs(clock.millis() - refreshedMs) >= MIN_REFRESH_INTERVAL_MS) {
            refreshedMs = clock.millis();
            refreshing = CompletableFuture.runAsync(this::refresh, background);
        }
        return refreshing;
    }

    private void refresh() {
        try {
            keys = read();
        } catch (IOException | JoseException | RuntimeException e) {
            log.warn(EventLine.of("jwks.unavailable")
                    .with("url", shownUrl())
                    .with("reason", reason(e))
                    .toString());
        }
    }

    private List<JsonWebKey> read() throws IOException, JoseException {
        URLConnection connection = url.toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        try (InputStream in = connection.getInputStream()) {
            return List.copyOf(
                    new JsonWebKeySet(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)).getJsonWebKeys());
        }
    }

    private String shownUrl() {
        return ShownAddress.withoutSecrets(url.toString());
    }

    private String reason(Exception failure) {
        return failure instanceof IOException
                ? FailureText.of(failure).replace(url.toString(), shownUrl())
                : "the content is not a JSON Web Key Set";
    }
}
