package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.stream.ChunkedInput;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.io.IOException;
import javax.net.ssl.SSLException;

/**
 * Sits between Netty's TLS handler and a connection. It reports the handshake, and replaces each region of a file by chunks,
 * because only buffers can be encrypted. A chunk is read when the socket has room for it. Owned by the event loop.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
final class TlsTransport extends ChunkedWriteHandler {
    private static final int CHUNK_BYTES = 64 << 10;

    /** How much of a file is in memory while the socket has no room. */
    static final int MAX_BUFFERED_BYTES = 3 * CHUNK_BYTES;

    /** Limits how long a client that does not read can delay the closing of its connection. */
    private static final long CLOSE_TIMEOUT_MS = 100;

    private final SslHandler tls;
    private final Connection connection;
    private final SecuredHandler handler;

    private TlsTransport(SslHandler tls, Connection connection, SecuredHandler handler) {
        this.tls = tls;
        this.connection = connection;
        this.handler = handler;
    }

    /** Adds TLS to an empty pipeline if the handler requires it, and returns whether it did. */
    static boolean install(Channel channel, Connection connection, SecuredHandler handler) {
        SslContext context = handler.tlsContext();
        if (context == null) {
            return false;
        }
        SslHandler tls = context.newHandler(channel.alloc());
        // The timeout of the login includes the handshake.
        tls.setHandshakeTimeoutMillis(0);
        tls.setCloseNotifyFlushTimeoutMillis(CLOSE_TIMEOUT_MS);
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(CHUNK_BYTES, 2 * CHUNK_BYTES));
        channel.pipeline().addLast(new TlsReplyLimit(), tls, new TlsTransport(tls, connection, handler));
        return true;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                handler.onHandshake(connection, tls.engine().getSession());
            } else if (handshake.cause() instanceof SSLException cause) {
                handler.onHandshakeFailed(connection, cause);
            }
        }
    }

    /** Passes on a TLS error as the I/O error that it is, so that a client cannot cause stack traces in the log. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.fireExceptionCaught(cause.getCause() instanceof SSLException error ? error : cause);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        // The parts that follow a failed one must not be sent. Closing below the TLS handler takes effect at once.
        ChannelPromise checked = promise.unvoid().addListener(written -> {
            if (!written.isSuccess() && context.channel().isOpen()) {
                context.pipeline().firstContext().close();
            }
        });
        super.write(context, message instanceof SegmentRegion region ? new Chunks(region) : message, checked);
    }

    private static final class Chunks implements ChunkedInput<ByteBuf> {
        private final SegmentRegion region;
        private long readBytes;

        Chunks(SegmentRegion region) {
            this.region = region;
        }

        @Override
        public ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
            int bytes = (int) Math.min(CHUNK_BYTES, region.count() - readBytes);
            ByteBuf chunk = allocator.directBuffer(bytes, bytes);
            try {
                region.readInto(chunk, readBytes);
                readBytes += bytes;
                return chunk.retain();
            } finally {
                chunk.release();
            }
        }

        @Override
        // The interface still declares this method.
        @SuppressWarnings("deprecation")
        public ByteBuf readChunk(ChannelHandlerContext context) throws IOException {
            return readChunk(context.alloc());
        }

        @Override
        public boolean isEndOfInput() {
            return readBytes == region.count();
        }

        @Override
        public long length() {
            return region.count();
        }

        @Override
        public long progress() {
            return readBytes;
        }

        @Override
        public void close() {
            if (region.refCnt() > 0) {
                region.release();
            }
        }
    }
}
