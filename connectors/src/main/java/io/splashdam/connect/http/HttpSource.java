package io.splashdam.connect.http;

import io.splashdam.broker.console.Request;
import io.splashdam.connect.internal.http.source.HttpReceiver;
import io.splashdam.connect.internal.http.source.KeptHeaders;
import io.splashdam.connect.internal.http.source.Senders;
import io.splashdam.connect.internal.http.source.SignatureCheck;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.task.Receiver;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Receives JSON at {@code /sources/NAME} on the HTTP servers of its pipeline: {@code source("orders", HttpSource.of("id"))}.
 * A POST request has one value, an array of values, or one value on each line. It gets the status 200 when all its records
 * are durable, and writes all of them or none.
 *
 * <p>Each process of the pipeline accepts requests. In a bounded run, the source ends at once. Immutable.
 *
 * <p>Records get the time at which they are written, and keep the order of their request in each partition. During a
 * start that reads tables or restores stores, requests wait for up to 10 s, so that their events find the rows. The
 * first request with an id also waits until the source has read the ids of the last seven days.
 *
 * <p>With gzip, a signature may cover the compressed or the original body. Headers that begin with {@code ce-} are
 * percent-decoded. If a pipeline has several sources, the token of any of them opens the other pages of the port.
 *
 * <p>A killed process can delay the readers of the topic for {@code transaction.timeout.ms} (10 s) or somewhat longer.
 * A recalculation that would empty the topic, for example after a change of {@code key}, needs {@code --allow}. Use
 * {@code accept} after you have replaced another source with this one.
 *
 * <p>If a header goes to the field {@code type}, and the body has that field too, the body's value becomes
 * {@code body_type}. A body that is not an object becomes the field {@code data}. The source answers the
 * {@code OPTIONS} request with which CloudEvents validates an address. If that request has no {@code Authorization},
 * put the token into the URL.
 *
 * <p>The port of the console accepts requests too. A request may use {@code Content-Encoding: gzip}, or be a form with the field
 * {@code payload}.
 *
 * <p>If a source protects the other pages of its port, the probes stay open, but show names and reasons only with the token.
 * {@code curl} needs {@code --location-trusted} for a redirect to another process. If a program opens its own broker with
 * {@code console.listener}, set {@code console.token} too, because that port is open before the pipeline starts.
 *
 * <p>The source verifies these signatures, and recognizes a repeated delivery by its id:
 *
 * <ul>
 *   <li>GitHub signs in {@code X-Hub-Signature-256}. The id is the header {@code X-GitHub-Delivery}.
 *   <li>Stripe signs in {@code Stripe-Signature}. The id is the field {@code id}.
 *   <li>Standard Webhooks use {@code webhook-id}, {@code webhook-timestamp} and {@code webhook-signature} ({@code v1}), and Svix uses
 *       the same with {@code svix-}. The id is the header {@code webhook-id} or {@code svix-id}.
 *   <li>A CloudEvent has no signature. It is recognized by its body and the headers {@code ce-source} and {@code ce-id}, or the fields
 *       {@code source} and {@code id}.
 * </ul>
 *
 * <p>A signed time must be within five minutes of the source's clock. To change a secret, restart with the new secret as
 * {@code secret} and the old one as {@code previous.secret}, and then change it at the sender. A request with an
 * {@code Idempotency-Key} counts as repeated only if it has the same body.
 */
public abstract sealed class HttpSource implements SourceConnector {
    /** Specifies how a sender signs its requests. All schemes use HMAC-SHA256. */
    public enum Signature {
        /** The header {@code X-Hub-Signature-256} of GitHub. */
        GITHUB,
        /** The header {@code Stripe-Signature}. */
        STRIPE,
        /** The headers of Standard Webhooks, such as {@code webhook-signature}, or the same headers of Svix. */
        STANDARD
    }

    private static final int LARGEST_BODY_BYTES = 1 << 28;

    private final @Nullable String key;
    private final KeptHeaders headers;
    private final @Nullable String token;
    private final @Nullable SignatureCheck signature;
    private final int maxBodyBytes;

    private HttpSource(
            @Nullable String key,
            KeptHeaders headers,
            @Nullable String token,
            @Nullable SignatureCheck signature,
            int maxBodyBytes) {
        this.key = key;
        this.headers = headers;
        this.token = token;
        this.signature = signature;
        this.maxBodyBytes = maxBodyBytes;
    }

    /**
     * Returns a source whose records have the text of a field as their key.
     *
     * @param key a field, a path such as {@code repository.id}, or the field of {@linkplain #withHeader a header}
     */
    public static HttpSource of(String key) {
        return new Receiving(key, KeptHeaders.NONE, null, null, Request.MAX_BODY_BYTES);
    }

    /** Returns a source whose records have no key. They all go to one partition. */
    public static HttpSource withoutKey() {
        return new Receiving(null, KeptHeaders.NONE, null, null, Request.MAX_BODY_BYTES);
    }

    /**
     * Returns a copy that adds the text of a header to each record: {@code withHeader("X-GitHub-Event", "event")}. If the body
     * has a field {@code event} too, that field becomes {@code body_event}. A request without the header adds no field.
     *
     * @param header the name of the header, in upper or lower case
     * @throws IllegalArgumentException if a name is invalid, another header has this field, or the header is {@code Authorization}
     */
    public HttpSource withHeader(String header, String field) {
        return new Receiving(key, headers.with(header, field), token, signature, maxBodyBytes);
    }

    /**
     * Returns a copy that requires the header {@code Authorization: Bearer TOKEN} in each request. Without a token or a signature,
     * a source requires the login of a user with WRITE on its topic. If the broker has no logins, it accepts only requests to
     * localhost.
     *
     * <p>Without logins, the other pages on the ports of the pipeline then require the token too, including the console.
     *
     * @throws IllegalArgumentException if the token is null or blank, as when its environment variable is not set
     */
    public HttpSource withToken(@Nullable String token) {
        if (token == null || token.isBlank()) {
            throw new IllegalArgumentException(
                    "token is empty; expected a long random text, such as the output of openssl rand -hex 16");
        }
        return new Receiving(key, headers, token.strip(), signature, maxBodyBytes);
    }

    /**
     * Returns a copy that requires a valid signature in each request. If the scheme signs a time, that time must be within five
     * minutes of the clock. A source that also has a token requires both.
     *
     * <p>If the source has no token, the secret protects the other pages as in {@link #withToken}.
     *
     * @param secret the signing secret as the sender shows it, including a prefix such as {@code whsec_}
     * @throws IllegalArgumentException if the secret is null, blank or malformed
     */
    public HttpSource withSignature(Signature scheme, @Nullable String secret) {
        SignatureCheck.Scheme checked = switch (scheme) {
            case GITHUB -> SignatureCheck.Scheme.GITHUB;
            case STRIPE -> SignatureCheck.Scheme.STRIPE;
            case STANDARD -> SignatureCheck.Scheme.STANDARD;
        };
        return new Receiving(key, headers, token, new SignatureCheck(checked, secret), maxBodyBytes);
    }

    /**
     * Returns a copy that also accepts signatures with the secret that is being replaced. Call it after {@link #withSignature}.
     *
     * @param secret null or blank if no secret is being replaced, as when its environment variable is not set
     * @throws IllegalArgumentException if the source has no signature, or the secret is malformed
     */
    public HttpSource withPreviousSecret(@Nullable String secret) {
        if (signature == null) {
            throw new IllegalArgumentException("previous.secret requires signature and secret; set them first");
        }
        return new Receiving(key, headers, token, signature.withPrevious(secret), maxBodyBytes);
    }

    /**
     * Returns a copy with another limit than 2 MiB for the body of a request. Each record must also fit {@code max.message.bytes}
     * of the topic.
     *
     * @throws IllegalArgumentException unless the limit is between 1 byte and 256 MiB
     */
    public HttpSource withMaxBodyBytes(int bytes) {
        if (bytes < 1 || bytes > LARGEST_BODY_BYTES) {
            throw new IllegalArgumentException("max.body.bytes=" + bytes + ": expected 1 to " + LARGEST_BODY_BYTES);
        }
        return new Receiving(key, headers, token, signature, bytes);
    }

    /** Returns the field or path that becomes the key, or null if the records have no keys. */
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

    /** Leaves out the headers, because a further field must not invalidate records that cannot be received again. */
    @Override
    public String fingerprint() {
        return key == null ? "http requests" : "http requests, key=" + key;
    }

    /** Keeps the internal interface out of the public API. */
    private static final class Receiving extends HttpSource implements Receiver.Factory {
        Receiving(
                @Nullable String key,
                KeptHeaders headers,
                @Nullable String token,
                @Nullable SignatureCheck signature,
                int maxBodyBytes) {
            super(key, headers, token, signature, maxBodyBytes);
        }

        @Override
        public Receiver create(Receiver.Context context) {
            var senders = new Senders(context, super.token, super.signature, InstantSource.system());
            return new HttpReceiver(context, key(), super.headers, senders, super.maxBodyBytes);
        }

        @Override
        public @Nullable String portToken() {
            return super.token != null || super.signature == null ? super.token : super.signature.secret();
        }
    }
}
