package io.splashdam.server.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.internal.PlatformDependent;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.server.login.ClientLogin;
import io.splashdam.server.login.ClientSecurity;
import io.splashdam.server.net.Buffers;
import io.splashdam.server.outgoing.OutgoingRequest;
import io.splashdam.server.tls.TlsContexts;
import io.splashdam.server.tls.TlsFailures;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a broker. It negotiates the versions, logs in, and matches responses with requests by their order. After any
 * failure it is closed for good. Any thread may call it; its event loop owns the state and runs the callbacks.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
final class PeerConnection {
    private static final int LENGTH_BYTES = 4;
    private static final long WATCH_INTERVAL_MS = 250;
    private static final long TIMEOUT_MS = 30_000;

    private final EventLoop loop;
    private final String clientId;
    private final ClientSecurity security;
    private final BooleanSupplier isPeerOnline;
    private final Deque<Request> unsent = new ArrayDeque<>();
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private @Nullable Channel channel;
    private @Nullable ApiVersionsResponseData versions;
    private volatile @Nullable String failure;
    private volatile @Nullable ByteBuffer refusedHead;
    private int nextCorrelationId;
    private long silentMs;
    private boolean isLoggingIn;
    private long nextLoginNs = System.nanoTime();

    /**
     * A request. Exactly one of its callbacks is called.
     *
     * @param onResponse receives the response and its frame, which it must retain to use records afterwards
     */
    record Request(
            ApiMessage body,
            short maxVersion,
            BiConsumer<ApiMessage, ByteBuf> onResponse,
            Consumer<String> onFailure) {}

    private record Sent(Request request, OutgoingRequest wire) {}

    /** @param isPeerOnline ends the wait for a silent broker as soon as the controller has fenced it */
    PeerConnection(EventLoop loop, String clientId, ClientSecurity security, BooleanSupplier isPeerOnline) {
        this.security = security;
        this.loop = loop;
        this.clientId = clientId;
        this.isPeerOnline = isPeerOnline;
    }

    void connect(Bootstrap bootstrap, InetSocketAddress address) {
        if (address.isUnresolved()) {
            close("the host name " + address.getHostString() + " is not known");
            return;
        }
        execute(
                () -> {
                    if (failure == null) {
                        open(bootstrap.clone(loop), address);
                    }
                },
                reason -> failure = reason);
    }

    private void open(Bootstrap bootstrap, InetSocketAddress address) {
        ChannelFuture connecting = bootstrap
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        TlsContexts tls = security.tls();
                        if (tls != null) {
                            opened.pipeline()
                                    .addLast(tls.client()
                                            .newHandler(opened.alloc(), address.getHostString(), address.getPort()));
                        }
                        opened.pipeline().addLast(new Frames(), new Receiver());
                    }
                })
                .connect(address);
        channel = connecting.channel();
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                write(new Request(new ApiVersionsRequestData(), (short) 0, this::onVersions, reason -> {}), (short) 0);
            } else {
                fail(String.valueOf(done.cause().getMessage()));
            }
        });
        watch();
    }

    private void onVersions(ApiMessage response, ByteBuf frame) {
        versions = (ApiVersionsResponseData) response;
        drain();
    }

    void send(Request request) {
        execute(
                () -> {
                    unsent.add(request);
                    drain();
                },
                request.onFailure());
    }

    private void drain() {
        String reason = failure;
        if (reason != null) {
            fail(reason);
            return;
        }
        ApiVersionsResponseData known = versions;
        while (known != null && !unsent.isEmpty() && ensureLogin()) {
            Request request = unsent.remove();
            ApiVersionsResponseData.ApiVersion range =
                    known.apiKeys().find(request.body().apiKey());
            if (range == null || range.minVersion() > request.maxVersion()) {
                request.onFailure()
                        .accept("the broker does not support API key "
                                + request.body().apiKey());
            } else {
                write(request, (short) Math.min(range.maxVersion(), request.maxVersion()));
            }
        }
    }

    /** Returns whether requests may be sent. Begins a login if there is none, or if its session expires soon (KIP-368). */
    private boolean ensureLogin() {
        ClientLogin login = isLoggingIn || System.nanoTime() - nextLoginNs < 0 ? null : security.newLogin();
        if (login != null) {
            isLoggingIn = true;
            sendLogin(login, login.first());
        }
        return !isLoggingIn;
    }

    private void sendLogin(ClientLogin login, ApiMessage request) {
        write(
                new Request(
                        request,
                        ClientLogin.VERSION,
                        (response, frame) -> continueLogin(login, response),
                        reason -> {}),
                ClientLogin.VERSION);
    }

    private void continueLogin(ClientLogin login, ApiMessage response) {
        try {
            ApiMessage next = login.next(response);
            if (next != null) {
                sendLogin(login, next);
                return;
            }
            isLoggingIn = false;
            nextLoginNs = System.nanoTime() + login.validForNs();
            drain();
        } catch (ProtocolException e) {
            fail(FailureText.of(e));
        }
    }

    private void write(Request request, short version) {
        Sent sent = new Sent(request, new OutgoingRequest(request.body(), version, nextCorrelationId++));
        inFlight.add(sent);
        Channel open = Objects.requireNonNull(channel);
        try {
            open.writeAndFlush(encode(sent), open.voidPromise());
        } catch (RuntimeException e) {
            fail("a request cannot be encoded in version " + version + ": " + e.getMessage());
        }
    }

    private ByteBuf encode(Sent sent) {
        ByteBuffer bytes = sent.wire().encode(clientId);
        return Buffers.pool()
                .directBuffer(LENGTH_BYTES + bytes.remaining())
                .writeInt(bytes.remaining())
                .writeBytes(bytes);
    }

    private void onFrame(ByteBuf frame) {
        Sent sent = inFlight.element();
        ApiMessage response = sent.wire().decodeResponse(frame.nioBuffer());
        sent.request().onResponse().accept(response, frame);
        // Removed last, so that the request fails if its response cannot be processed.
        inFlight.remove(sent);
    }

    private void watch() {
        silentMs = inFlight.isEmpty() && unsent.isEmpty() ? 0 : silentMs + WATCH_INTERVAL_MS;
        if (silentMs > TIMEOUT_MS) {
            fail("no response within " + TIMEOUT_MS + " ms");
        } else if (!isPeerOnline.getAsBoolean()) {
            fail("the broker is offline");
        } else if (failure == null) {
            loop.schedule(this::watch, WATCH_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns the beginning of a response if the connection has failed because there was no memory for it. */
    @Nullable
    ByteBuffer refusedHead() {
        return refusedHead;
    }

    boolean isClosed() {
        return failure != null;
    }

    void close(String reason) {
        execute(() -> fail(reason), stopped -> failure = stopped);
    }

    private void fail(String reason) {
        if (failure == null) {
            failure = reason;
        }
        if (channel != null) {
            channel.close();
        }
        while (!inFlight.isEmpty()) {
            inFlight.remove().request().onFailure().accept(reason);
        }
        while (!unsent.isEmpty()) {
            unsent.remove().onFailure().accept(reason);
        }
    }

    private void execute(Runnable task, Consumer<String> onRejected) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            onRejected.accept("this broker is stopping");
        }
    }

    private static long freeDirectBytes() {
        return PlatformDependent.maxDirectMemory() - Buffers.pool().metric().usedDirectMemory();
    }

    private final class Frames extends LengthFieldBasedFrameDecoder {
        Frames() {
            super(Integer.MAX_VALUE, 0, LENGTH_BYTES, 0, LENGTH_BYTES);
            setCumulator(new LargeFrames(PeerConnection::freeDirectBytes));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
            // A large response may take longer than the timeout.
            silentMs = 0;
            super.channelRead(context, bytes);
        }
    }

    private final class Receiver extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf frame = (ByteBuf) message;
            try {
                onFrame(frame);
            } finally {
                frame.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            fail("the connection was closed");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof LargeFrames.TooLarge tooLarge) {
                refusedHead = tooLarge.head();
                fail(String.valueOf(cause.getMessage()));
            } else {
                fail(TlsFailures.reasonOf(cause));
            }
        }
    }
}
