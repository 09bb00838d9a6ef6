package io.splashdam.server.login;

import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.server.outgoing.OutgoingRequest;
import io.splashdam.server.sasl.ClientExchange;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Produces the requests with which this node logs in on one connection. The caller sends them. Not thread-safe.
 *
 * <p>Other modules use the methods with frames, because Kafka's classes have other names in the packaged jar.
 */
public final class ClientLogin {
    /** The version of SaslHandshake and SaslAuthenticate, which Kafka supports since 2.2. */
    public static final short VERSION = 1;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final NodeLogin login;
    private final ClientExchange exchange;
    private @Nullable OutgoingRequest framed;
    private long lifetimeMs;

    ClientLogin(NodeLogin login) {
        this.login = login;
        exchange = new ClientExchange(login, RANDOM);
    }

    /** Returns the first request. */
    public ApiMessage first() {
        return new SaslHandshakeRequestData().setMechanism(login.mechanism());
    }

    /**
     * Returns the request that follows a response, or null if the login is complete.
     *
     * @throws ProtocolException if the login has failed
     */
    public @Nullable ApiMessage next(ApiMessage response) throws ProtocolException {
        String message;
        if (response instanceof SaslHandshakeResponseData handshake) {
            if (handshake.errorCode() != 0) {
                throw new ProtocolException(
                        "it accepts the SASL mechanisms " + handshake.mechanisms() + ", but not " + login.mechanism());
            }
            message = exchange.first();
        } else {
            var step = (SaslAuthenticateResponseData) response;
            if (step.errorCode() != 0) {
                throw new ProtocolException(
                        "it rejects the password of the user " + login.user() + " in sasl.jaas.config");
            }
            lifetimeMs = step.sessionLifetimeMs();
            message = exchange.answer(new String(step.authBytes(), StandardCharsets.UTF_8));
        }
        return message == null
                ? null
                : new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the first request with its header, but without a length prefix. */
    public ByteBuffer firstFrame() {
        return frame(first());
    }

    /**
     * Like {@link #next}, for the response to the last frame.
     *
     * @throws ProtocolException if the login has failed, or the response is malformed
     */
    public @Nullable ByteBuffer nextFrame(ByteBuffer response) throws ProtocolException {
        OutgoingRequest request = Objects.requireNonNull(framed);
        ApiMessage decoded;
        try {
            decoded = request.decodeResponse(response);
        } catch (RuntimeException e) {
            throw new ProtocolException("its response is not valid in Kafka's protocol");
        }
        ApiMessage next = next(decoded);
        return next == null ? null : frame(next);
    }

    private ByteBuffer frame(ApiMessage request) {
        framed = new OutgoingRequest(request, VERSION, 0);
        return framed.encode("splashdam");
    }

    /** Returns the time after which a completed login must be repeated before the next request. It may be centuries. */
    public long validForNs() {
        return (lifetimeMs > 0 ? TimeUnit.MILLISECONDS.toNanos(lifetimeMs) : Long.MAX_VALUE) / 2;
    }
}
