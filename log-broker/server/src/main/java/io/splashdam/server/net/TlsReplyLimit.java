package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Closes a connection whose client provokes messages of TLS without reading them. The JDK answers each KeyUpdate (RFC 8446,
 * section 4.6.3), and the limits of requests and responses see neither message. It belongs between the socket and the TLS
 * handler. Owned by the event loop.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
public final class TlsReplyLimit extends ChannelOutboundHandlerAdapter {
    /** More than the short responses that fit below the high water mark of a connection. */
    static final int MAX_UNSENT_RECORDS = 2_048;

    private static final int SHORT_RECORD_BYTES = 64;

    private int unsentRecords;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (!(message instanceof ByteBuf bytes) || !bytes.isReadable() || bytes.readableBytes() > SHORT_RECORD_BYTES) {
            context.write(message, promise);
            return;
        }
        unsentRecords++;
        context.write(message, promise.unvoid().addListener(written -> unsentRecords--));
        if (unsentRecords > MAX_UNSENT_RECORDS) {
            context.close();
        }
    }
}
