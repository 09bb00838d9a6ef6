package io.splashdam.kraft.controller;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.TransferableChannel;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.requests.RequestHeader;

/** Encodes a response in memory. Records of the metadata log are copied, because their files may be deleted at any time. */
final class ResponseBytes implements TransferableChannel {
    private final ByteBuffer target;

    private ResponseBytes(int bytes) {
        target = ByteBuffer.allocate(bytes);
    }

    /** Returns the header and the body, without the length prefix. */
    static ByteBuffer of(RequestHeader request, ApiMessage response) {
        Send send = SendBuilder.buildResponseSend(request.toResponseHeader(), response, request.apiVersion());
        var channel = new ResponseBytes(Math.toIntExact(send.size()));
        try {
            while (!send.completed()) {
                if (send.writeTo(channel) <= 0 && !send.completed()) {
                    throw new EOFException("the metadata log was truncated while it was read");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return channel.target.flip().position(Integer.BYTES).slice();
    }

    @Override
    public long transferFrom(FileChannel file, long position, long count) throws IOException {
        return file.transferTo(position, count, this);
    }

    @Override
    public int write(ByteBuffer source) {
        int bytes = source.remaining();
        target.put(source);
        return bytes;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        long bytes = 0;
        for (int i = offset; i < offset + length; i++) {
            bytes += write(sources[i]);
        }
        return bytes;
    }

    @Override
    public long write(ByteBuffer[] sources) {
        return write(sources, 0, sources.length);
    }

    @Override
    public boolean hasPendingWrites() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {}
}
