package io.splashdam.server.console;

import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_URI_TOO_LONG;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.splashdam.broker.access.HttpClients;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.console.HttpHandler;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.supervision.RepeatLog;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one HTTP connection, one request at a time. The connection stays open after a request to a source or a store, and is
 * closed after any other. It is also closed if a request, or the wait for one, exceeds the timeout. Owned by the connection's event loop.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
final class HttpRequestHandler extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger log = LoggerFactory.getLogger(HttpRequestHandler.class);
    private static final RepeatLog errors = RepeatLog.of(HttpRequestHandler.class);

    /** A page may only load the files of this server, may not be framed, and cannot turn text into HTML. */
    private static final String POLICY =
            "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'";

    /** Matches the paths to which a program sends many requests. */
    private static final Pattern KEPT_ALIVE = Pattern.compile(Request.SOURCES + "|(/applications/[^/]+)?/stores/");

    private final HttpHandler handler;
    private final Function<Request, Workers> threads;
    private final HttpClients.Connection client;
    private final long timeoutMs;
    private @Nullable HttpRequest withBody;
    private @Nullable RequestBody body;
    private boolean isOfSource;
    private boolean isComplete;
    private boolean staysOpen;
    private boolean isReused;
    private Runnable cancelJob = () -> {};
    private @Nullable Future<?> deadline;

    HttpRequestHandler(
            HttpHandler handler, Function<Request, Workers> threads, HttpClients.Connection client, long timeoutMs) {
        this.handler = handler;
        this.threads = threads;
        this.client = client;
        this.timeoutMs = timeoutMs;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        restartTimeout(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelTimeout();
        cancelJob.run();
    }

    private void restartTimeout(ChannelHandlerContext context) {
        cancelTimeout();
        deadline = context.executor().schedule(() -> context.close(), timeoutMs, TimeUnit.MILLISECONDS);
    }

    private void cancelTimeout() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (isComplete) {
            // A client that does not wait for its response has to repeat its later requests on another connection.
            staysOpen &= !(part instanceof HttpRequest) && part.decoderResult().isSuccess();
            return;
        }
        if (part.decoderResult().isFailure()) {
            isComplete = true;
            send(context, refusal(part.decoderResult().cause()), false);
        } else if (part instanceof HttpRequest request) {
            if (isReused) {
                restartTimeout(context);
            }
            client.identify(request.headers().get(HttpHeaderNames.AUTHORIZATION));
            isOfSource = request.uri().startsWith(Request.SOURCES);
            if (handler.methodsWithBody(request.uri()).contains(request.method().name())) {
                withBody = request;
                body = new RequestBody(client, handler, request.uri());
                continueIfExpected(context, request);
            } else {
                onRequest(context, request);
            }
        } else if (withBody != null && body != null && part instanceof HttpContent content) {
            body.add(content.content());
            if (part instanceof LastHttpContent) {
                onRequest(context, withBody);
            }
        }
    }

    /** Without this interim response, curl waits for a second before it sends a large body. */
    private static void continueIfExpected(ChannelHandlerContext context, HttpRequest request) {
        if (HttpUtil.is100ContinueExpected(request)) {
            context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void onRequest(ChannelHandlerContext context, HttpRequest request) {
        isComplete = true;
        boolean isHead = request.method().equals(HttpMethod.HEAD);
        Page refusal = body == null ? null : body.refusal();
        if (body == null && !isHead && !request.method().equals(HttpMethod.GET)) {
            refusal = handler.error(Page.METHOD_NOT_ALLOWED, "This path does not support " + request.method());
        }
        if (refusal != null) {
            send(context, refusal, false);
            return;
        }
        URI uri = uri(request.uri());
        if (uri == null) {
            send(context, handler.error(Page.BAD_REQUEST, "The path is invalid; use percent-encoding"), isHead);
            return;
        }
        staysOpen = HttpUtil.isKeepAlive(request)
                && KEPT_ALIVE.matcher(uri.getRawPath()).lookingAt();
        InetAddress peer = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        boolean isTls = context.pipeline().get(SslHandler.class) != null;
        ByteBuffer content = body == null ? null : ByteBuffer.wrap(body.take());
        respond(
                context,
                new Request(request.method().name(), uri, request.headers()::get, peer, isTls, content),
                isHead);
    }

    private static @Nullable URI uri(String target) {
        try {
            URI uri = new URI(target);
            return uri.getRawPath() != null && uri.getRawPath().startsWith("/") ? uri : null;
        } catch (URISyntaxException invalid) {
            return null;
        }
    }

    private void respond(ChannelHandlerContext context, Request request, boolean isHead) {
        Workers workers = threads.apply(request);
        var job = new Workers.Job(client, respond -> create(request, respond), page -> send(context, page, isHead));
        workers.add(job);
        cancelJob = () -> workers.cancel(job);
    }

    private void create(Request request, Consumer<Page> respond) {
        try {
            handler.accept(request, respond);
        } catch (RuntimeException | Error unexpected) {
            errors.error("The page {} could not be created", request.uri().getRawPath(), unexpected);
            respond.accept(handler.error(Page.SERVER_ERROR, "This page failed; see the log for the cause"));
        }
    }

    private Page refusal(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return handler.error(
                    REQUEST_URI_TOO_LONG.code(),
                    "The request line is longer than " + Console.MAX_LINE_BYTES + " bytes");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return handler.error(
                    REQUEST_HEADER_FIELDS_TOO_LARGE.code(),
                    "The headers are longer than " + Console.MAX_HEADER_BYTES + " bytes");
        }
        return handler.error(Page.BAD_REQUEST, "This is not an HTTP request");
    }

    private void send(ChannelHandlerContext context, Page page, boolean isHead) {
        byte[] body = page.body().getBytes(StandardCharsets.UTF_8);
        if (!client.hold(body.length)) {
            send(context, handler.error(Page.UNAVAILABLE, "Too many large responses are waiting; try again."), isHead);
            return;
        }
        staysOpen &= page.status() != HttpGuard.UNAUTHORIZED && page.status() != Page.FORBIDDEN;
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(page.status()),
                isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, page.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("X-Content-Type-Options", "nosniff")
                .set(HttpHeaderNames.CONNECTION, staysOpen ? "keep-alive" : "close");
        if (staysOpen) {
            response.headers().set("Keep-Alive", "timeout=" + timeoutMs / 1000);
        }
        if (page.contentType().startsWith("text/html")) {
            response.headers().set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY);
        }
        page.headers().forEach(response.headers()::set);
        if (page.location() != null) {
            response.headers().set(HttpHeaderNames.LOCATION, page.location());
        }
        if (page.retryAfterSeconds() > 0) {
            response.headers().set(HttpHeaderNames.RETRY_AFTER, page.retryAfterSeconds());
        }
        if (page.status() == Page.METHOD_NOT_ALLOWED) {
            response.headers().set(HttpHeaderNames.ALLOW, isOfSource ? "POST" : "GET, HEAD");
        }
        if (page.status() == HttpGuard.UNAUTHORIZED) {
            response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, HttpGuard.CHALLENGE);
        }
        context.writeAndFlush(response).addListener(written -> {
            if (staysOpen && written.isSuccess()) {
                awaitNextRequest(context);
            } else {
                context.close();
            }
        });
    }

    private void awaitNextRequest(ChannelHandlerContext context) {
        client.hold(0);
        withBody = null;
        body = null;
        isComplete = false;
        staysOpen = false;
        isReused = true;
        cancelJob = () -> {};
        restartTimeout(context);
    }

    /** Closes the connection after it was reset by the client, or after it sent something other than HTTP. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("closing a connection to the console", cause);
        context.close();
    }
}
