package io.splashdam.server.console;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.splashdam.broker.console.HttpHandler;
import io.splashdam.server.net.TlsReplyLimit;
import javax.net.ssl.SSLEngine;

/** Serves HTTP and HTTPS on the same port, so that health checks need no certificate. Owned by the connection's event loop. */
final class OptionalTls extends ChannelInboundHandlerAdapter {
    private static final byte HANDSHAKE_RECORD = 22;

    private final HttpHandler handler;

    OptionalTls(HttpHandler handler) {
        this.handler = handler;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        SSLEngine engine = bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD ? handler.newServerEngine() : null;
        if (engine != null) {
            context.pipeline().addAfter(context.name(), null, new SslHandler(engine));
            context.pipeline().addFirst(new TlsReplyLimit());
        }
        context.pipeline().remove(this);
        context.fireChannelRead(bytes);
    }
}
