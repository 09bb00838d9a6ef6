package io.splashdam.server.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.splashdam.broker.supervision.RepeatLog;

/**
 * Logs failures to accept a connection in one line instead of a stack trace. It is the last handler in the pipeline of
 * the listening socket. Netty's own handler before it stops accepting for one second after each failure.
 */
final class AcceptFailures extends ChannelInboundHandlerAdapter {
    private final RepeatLog log;

    AcceptFailures(RepeatLog log) {
        this.log = log;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.warn("cannot accept a connection, will try again every second: " + cause.getMessage()
                + " (too many open files: raise ulimit -n, or lower max.connections)");
    }
}
