package io.splashdam.server.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Logs failures to accept a connection in one line instead of a stack trace. It is the last handler in the pipeline of
 * the listening socket. Netty's own handler before it stops accepting for one second after each failure.
 */
final class AcceptFailures extends ChannelInboundHandlerAdapter {
    /** Owned by the event loop of the listening socket. */
    private long count;

    private final RateLimitedLog log;

    AcceptFailures(RateLimitedLog log) {
        this.log = log;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        count++;
        // Log only the 1st, 2nd, 4th, 8th, … failure, because the cause may last for hours.
        if (Long.bitCount(count) == 1) {
            log.warn("cannot accept a connection, will try again every second: " + cause.getMessage()
                    + " (too many open files: raise ulimit -n, or lower max.connections); failures so far: " + count);
        }
    }
}
