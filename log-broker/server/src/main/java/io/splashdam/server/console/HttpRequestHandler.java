package io.splashdam.server.console;

import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_URI_TOO_LONG;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Pages;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.supervision.RepeatLog;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one HTTP connection: sends one response to one request, then closes the connection. Also closes it when the
 * request timeout has passed. The request's body is ignored. Owned by the connection's event loop.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
final class HttpRequestHandler extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger log = LoggerFactory.getLogger(HttpRequestHandler.class);
    private static final RepeatLog errors = RepeatLog.of(HttpRequestHandler.class);

    private final Pages pages;
    private final Executor probeThreads;
    private final Executor pageThreads;
    private final long timeoutMs;
    private boolean hasResponded;

    /** Probes have threads of their own, so that slow logins and queries do not delay them. */
    HttpRequestHandler(Pages pages, Executor probeThreads, Executor pageThreads, long timeoutMs) {
        this.pages = pages;
        this.probeThreads = probeThreads;
        this.pageThreads = pageThreads;
        this.timeoutMs = timeoutMs;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var deadline = context.executor().schedule(() -> context.close(), timeoutMs, TimeUnit.MILLISECONDS);
        context.channel().closeFuture().addListener(closed -> deadline.cancel(false));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (hasResponded || !(part instanceof HttpRequest request)) {
            return;
        }
        hasResponded = true;
        if (request.decoderResult().isFailure()) {
            send(context, refusal(request.decoderResult().cause()), false);
            return;
        }
        boolean isHead = request.method().equals(HttpMethod.HEAD);
        if (!isHead && !request.method().equals(HttpMethod.GET)) {
            send(context, Page.error(Page.METHOD_NOT_ALLOWED, "Only GET and HEAD are supported"), false);
            return;
        }
        URI uri = uri(request.uri());
        if (uri == null) {
            send(context, Page.error(Page.BAD_REQUEST, "The path is invalid; use percent-encoding"), isHead);
            return;
        }
        InetAddress peer = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        boolean isTls = context.pipeline().get(SslHandler.class) != null;
        respond(context, new Request(uri, request.headers()::get, peer, isTls), isHead);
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
        try {
            (request.isProbe() ? probeThreads : pageThreads).execute(() -> {
                if (context.channel().isOpen()) {
                    Page page = page(request);
                    context.executor().execute(() -> send(context, page, isHead));
                }
            });
        } catch (RejectedExecutionException full) {
            send(context, Page.error(Page.UNAVAILABLE, "Too many concurrent requests, try again"), isHead);
        }
    }

    private Page page(Request request) {
        try {
            return pages.at(request);
        } catch (RuntimeException | LinkageError unexpected) {
            errors.error("The page {} could not be created", request.uri().getRawPath(), unexpected);
            return Page.error(Page.SERVER_ERROR, "This page failed; see the log for the cause");
        }
    }

    private static Page refusal(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return Page.error(
                    REQUEST_URI_TOO_LONG.code(),
                    "The request line is longer than " + Console.MAX_LINE_BYTES + " bytes");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return Page.error(
                    REQUEST_HEADER_FIELDS_TOO_LARGE.code(),
                    "The headers are longer than " + Console.MAX_HEADER_BYTES + " bytes");
        }
        return Page.error(Page.BAD_REQUEST, "This is not an HTTP request");
    }

    private static void send(ChannelHandlerContext context, Page page, boolean isHead) {
        byte[] body = page.body().getBytes(StandardCharsets.UTF_8);
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(page.status()),
                isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, page.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set(HttpHeaderNames.CONNECTION, "close");
        if (page.location() != null) {
            response.headers().set(HttpHeaderNames.LOCATION, page.location());
        }
        if (page.status() == Page.METHOD_NOT_ALLOWED) {
            response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD");
        }
        if (page.status() == HttpGuard.UNAUTHORIZED) {
            response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, HttpGuard.CHALLENGE);
        }
        context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    /** Closes the connection after it was reset by the client, or after it sent something other than HTTP. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("closing a connection to the console", cause);
        context.close();
    }
}
