package io.splashdam.server.login;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.security.SaslConfig;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.Frame;
import io.splashdam.server.net.Payload;
import io.splashdam.server.net.PendingResponse;
import io.splashdam.server.sasl.ServerExchange;
import io.splashdam.server.wire.DecodedRequest;
import io.splashdam.server.wire.RequestDecoder;
import io.splashdam.server.wire.RequestHeader;
import io.splashdam.server.wire.ResponseEncoder;
import io.splashdam.server.wire.SupportedApis;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Runs SaslHandshake (key 17) and SaslAuthenticate (key 36) on one connection. Owned by its event loop.
 *
 * <pre>
 *  NEW ─handshake─► EXCHANGING ─accepted─► READY          every failure ─► ENDED
 *                        ▲─────handshake─────┘ (KIP-368)
 * </pre>
 *
 * <p>After a handshake of version 0, the messages of the mechanism are frames without a header, and errors are not sent.
 */
final class SaslSession {
    private static final RequestDecoder DECODER = new RequestDecoder(SupportedApis.ALL);
    private static final short HANDSHAKE = 17;
    private static final short API_VERSIONS = 18;
    private static final short AUTHENTICATE = 36;
    private static final int MAX_API_VERSIONS_REQUESTS = 4;

    /** The time for the last responses, for example to the request with which a user has changed the own password. */
    private static final long DRAIN_MS = 500;

    private final Connection connection;
    private final Context context;
    private State state = State.NEW;
    private String mechanism = "";
    private boolean hasHeaders;
    private int apiVersionsRequests;
    private @Nullable ServerExchange exchange;
    private ServerExchange.@Nullable Accepted login;
    private long expiryMs = ServerExchange.Accepted.NEVER;

    private enum State {
        NEW,
        EXCHANGING,
        READY,
        ENDED
    }

    /**
     * What the sessions of a listener share.
     *
     * @param exchanges begins an exchange for an enabled mechanism and a client's address
     */
    record Context(
            SaslConfig config,
            BiFunction<String, InetAddress, ServerExchange> exchanges,
            LoginAudit audit,
            InstantSource clock) {}

    /** A response that has not been sent yet. It has no header after a handshake of version 0. */
    private record Reply(PendingResponse pending, @Nullable RequestHeader header) {
        void send(ApiMessage response) {
            if (header != null) {
                pending.send(ResponseEncoder.encode(header, response));
            } else if (response instanceof SaslAuthenticateResponseData bare && bare.errorCode() == 0) {
                pending.send(Payload.withHead(0).add(Unpooled.wrappedBuffer(bare.authBytes())));
            } else {
                pending.completeEmpty();
            }
        }
    }

    SaslSession(Connection connection, Context context) {
        this.connection = connection;
        this.context = context;
    }

    /** Returns true if the frame is for the APIs. Otherwise it has been processed. Never releases it. */
    boolean admit(Frame frame) {
        ByteBuf bytes = frame.bytes();
        short key = bytes.readableBytes() < Short.BYTES ? -1 : bytes.getShort(bytes.readerIndex());
        if (state == State.READY && (key != HANDSHAKE || expiryMs == ServerExchange.Accepted.NEVER)) {
            return checkExpiry();
        }
        if (state == State.EXCHANGING && !hasHeaders) {
            evaluate(bytes.toString(StandardCharsets.UTF_8), new Reply(connection.expectResponse(), null));
        } else if (state == State.NEW && key == API_VERSIONS && ++apiVersionsRequests <= MAX_API_VERSIONS_REQUESTS) {
            return true;
        } else if (state != State.ENDED
                && key == (state == State.EXCHANGING ? AUTHENTICATE : HANDSHAKE)
                && DECODER.decode(frame) instanceof DecodedRequest.Request request) {
            process(
                    request.body(),
                    new Reply(connection.expectResponse(), request.header()),
                    request.header().version());
        } else {
            String reason = "a request with API key " + key
                    + " was sent instead of the login; check the client's security.protocol";
            context.audit().failed(connection, mechanism, "", reason);
            end();
        }
        return false;
    }

    private boolean checkExpiry() {
        if (expiryMs != ServerExchange.Accepted.NEVER && context.clock().millis() >= expiryMs) {
            context.audit()
                    .failed(connection, mechanism, Objects.requireNonNull(login).user(), "the session has expired");
            end();
        }
        return state == State.READY;
    }

    private void process(ApiMessage request, Reply reply, short version) {
        if (request instanceof SaslHandshakeRequestData handshake) {
            hasHeaders = version > 0;
            begin(handshake.mechanism(), reply);
        } else {
            evaluate(new String(((SaslAuthenticateRequestData) request).authBytes(), StandardCharsets.UTF_8), reply);
        }
    }

    private void begin(String requested, Reply reply) {
        List<String> allowed = login == null ? context.config().mechanisms() : List.of(mechanism);
        var response = new SaslHandshakeResponseData().setMechanisms(allowed);
        mechanism = requested;
        if (allowed.contains(requested)) {
            exchange = context.exchanges().apply(requested, connection.address());
            state = State.EXCHANGING;
            reply.send(response);
        } else {
            fail(
                    new ServerExchange.Rejected(
                            "",
                            requested.equals("GSSAPI")
                                    ? SaslConfig.NO_GSSAPI
                                    : "the mechanism is not one of " + allowed),
                    reply,
                    response.setErrorCode(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code()));
        }
    }

    /** Pauses the connection, because a client may send its first requests without waiting for the result. */
    private void evaluate(String message, Reply reply) {
        connection.pause();
        String used = mechanism;
        var _ = Objects.requireNonNull(exchange)
                .evaluate(message)
                .thenAcceptAsync(
                        step -> {
                            if (state == State.EXCHANGING) {
                                take(step, reply);
                            }
                            connection.resume();
                        },
                        connection::execute)
                .exceptionally(failure -> {
                    String reason = "its login cannot be verified now, probably because too many are waiting";
                    // A remembered password would have been accepted, so this may be a wrong guess.
                    context.audit().failed(connection, used, "", reason);
                    // Clients retry after a closed connection, but give up after an error.
                    connection.close(reason);
                    return null;
                });
    }

    private void take(ServerExchange.Step step, Reply reply) {
        switch (step) {
            case ServerExchange.Challenge challenge -> reply.send(response(challenge.message()));
            case ServerExchange.Accepted accepted -> accept(accepted, reply);
            case ServerExchange.Rejected rejected -> reject(rejected, reply);
        }
    }

    private void accept(ServerExchange.Accepted accepted, Reply reply) {
        if (login != null && !login.user().equals(accepted.user())) {
            reject(new ServerExchange.Rejected(accepted.user(), "a connection cannot change its user"), reply);
            return;
        }
        long nowMs = context.clock().millis();
        long sessionMs = context.config().sessionMs().getOrDefault(mechanism, 0L);
        expiryMs = sessionMs > 0 && sessionMs < accepted.expiryMs() - nowMs ? nowMs + sessionMs : accepted.expiryMs();
        login = accepted;
        exchange = null;
        state = State.READY;
        connection.loggedIn("User:" + accepted.user());
        context.audit().succeeded();
        reply.send(response(accepted.message())
                .setSessionLifetimeMs(expiryMs == ServerExchange.Accepted.NEVER ? 0 : Math.max(1, expiryMs - nowMs)));
        // The user may have been deleted while the password was verified.
        endIfRevoked();
    }

    private void reject(ServerExchange.Rejected rejected, Reply reply) {
        fail(
                rejected,
                reply,
                response("")
                        .setErrorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code())
                        .setErrorMessage("Authentication failed: " + rejected.reason()));
    }

    private void fail(ServerExchange.Rejected rejected, Reply reply, ApiMessage response) {
        context.audit().failed(connection, mechanism, rejected.user(), rejected.reason());
        var _ = connection.schedule(() -> reply.send(response), context.config().failureDelayMs());
        end();
    }

    void endIfRevoked() {
        if (state != State.ENDED && login != null && !login.isCurrent().getAsBoolean()) {
            end();
        }
    }

    private void end() {
        state = State.ENDED;
        Future<?> unused = connection.schedule(
                () -> connection.close("its session has ended"),
                DRAIN_MS + context.config().failureDelayMs());
        connection.drain();
    }

    private static SaslAuthenticateResponseData response(String message) {
        return new SaslAuthenticateResponseData().setAuthBytes(message.getBytes(StandardCharsets.UTF_8));
    }
}
