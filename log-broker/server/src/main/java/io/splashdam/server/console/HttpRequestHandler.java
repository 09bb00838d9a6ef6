package io.splashdam.server.console;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.INTERNAL_SERVER_ERROR;
import static io.netty.handler.codec.http.HttpResponseStatus.METHOD_NOT_ALLOWED;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_URI_TOO_LONG;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;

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
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.splashdam.broker.access.HttpGuard;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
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

    private final Pages pages;
    private final Executor worker;
    private final long timeoutMs;
    private boolean hasResponded;

    HttpRequestHandler(Pages pages, Executor worker, long timeoutMs) {
        this.pages = pages;
        this.worker = worker;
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
            send(context, Page.text(METHOD_NOT_ALLOWED, "Only GET and HEAD are supported"), false);
            return;
        }
        respond(context, request, isHead);
    }

    private void respond(ChannelHandlerContext context, HttpRequest request, boolean isHead) {
        InetAddress peer = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        boolean isTls = context.pipeline().get(SslHandler.class) != null;
        try {
            worker.execute(() -> {
                Page page = page(request, peer, isTls);
                context.executor().execute(() -> send(context, page, isHead));
            });
        } catch (RejectedExecutionException full) {
            send(context, Page.text(SERVICE_UNAVAILABLE, "Too many concurrent requests, try again"), isHead);
        }
    }

    private Page page(HttpRequest request, InetAddress peer, boolean isTls) {
        String path = path(request.uri());
        try {
            return pages.at(path, request.headers()::get, peer, isTls);
        } catch (RuntimeException unexpected) {
            log.error("The console could not create the page {}", path, unexpected);
            return Page.text(INTERNAL_SERVER_ERROR, "This page failed; see the broker's log for the cause");
        }
    }

    private static Page refusal(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return Page.text(
                    REQUEST_URI_TOO_LONG, "The request line is longer than " + Console.MAX_LINE_BYTES + " bytes");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return Page.text(
                    REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "The headers are longer than " + Console.MAX_HEADER_BYTES + " bytes");
        }
        return Page.text(BAD_REQUEST, "This is not an HTTP request");
    }

    private static String path(String uri) {
        int query = uri.indexOf('?');
        return query < 0 ? uri : uri.substring(0, query);
    }

    private static void send(ChannelHandlerContext context, Page page, boolean isHead) {
        byte[] body = page.body().getBytes(StandardCharsets.UTF_8);
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, page.status(), isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, page.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set(HttpHeaderNames.CONNECTION, "close");
        if (page.status().equals(METHOD_NOT_ALLOWED)) {
            response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD");
        }
        if (page.status().code() == HttpGuard.UNAUTHORIZED) {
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
