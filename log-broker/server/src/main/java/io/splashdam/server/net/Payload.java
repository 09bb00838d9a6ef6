package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the bytes of one response. Fields are written into the {@link #head}; larger parts, such as records, are added
 * between them and sent without a copy.
 *
 * <pre>
 *  head   ├ length ┬ ……… ┬ ……… ┬ ……… ┤      one buffer, written from left to right
 *  parts                 ▲ 0   ▲ 1          each is sent at the position where the head ended when the part was added
 * </pre>
 *
 * <p>Owned by the thread that builds it until {@link PendingResponse#send}, which takes ownership of all parts.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
public final class Payload {
    private static final int LENGTH_BYTES = 4;

    /** The objects that describe a response or one of its parts. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int[] NO_PART_POSITIONS = {};

    /** Marks a pending response as complete without sending anything. */
    static final Payload NONE = new Payload(Unpooled.EMPTY_BUFFER);

    /** Marks a pending response of a closed connection. */
    static final Payload CLOSED = new Payload(Unpooled.EMPTY_BUFFER);

    private final ByteBuf head;
    private long bytes;
    private @Nullable List<Object> parts;

    /** The position in the head at which each part is sent. */
    private int[] partPositions = NO_PART_POSITIONS;

    private @Nullable List<Runnable> releases;

    /** The part of {@link #bytes} that is sent from files. */
    private long fileBytes;

    private long memoryBytes;
    private MemoryBudget.@Nullable Account account;

    private Payload(ByteBuf head) {
        this.head = head;
    }

    /** Creates a payload whose head holds {@code headBytes} without growing. */
    public static Payload withHead(int headBytes) {
        ByteBuf head = Buffers.pool().directBuffer(LENGTH_BYTES + headBytes);
        return new Payload(head.writeInt(0));
    }

    /**
     * Returns the buffer for the response's fields. Its first four bytes are already written and are reserved for the
     * length.
     */
    public ByteBuf head() {
        return head;
    }

    /** Appends a buffer and takes ownership of it. */
    public Payload add(ByteBuf part) {
        return add(part, part.readableBytes());
    }

    /** Appends the bytes between position and limit. Runs {@code release} when they have been sent or dropped. */
    public Payload add(ByteBuffer part, Runnable release) {
        return add(Unpooled.wrappedBuffer(part), part.remaining()).onRelease(release);
    }

    /** Appends a region of a file. Runs {@code release} when it has been sent or dropped. */
    public Payload add(FileChannel file, long position, long regionBytes, Runnable release) {
        fileBytes += regionBytes;
        return add(new SegmentRegion(file, position, regionBytes, release), regionBytes);
    }

    /** Runs {@code release} when this payload has been sent or dropped. It may run on any thread. */
    public Payload onRelease(Runnable release) {
        if (releases == null) {
            releases = new ArrayList<>(4);
        }
        releases.add(release);
        return this;
    }

    /** Returns the size of the response in bytes, without the length prefix. */
    public long bytes() {
        return head.readableBytes() - LENGTH_BYTES + bytes;
    }

    /** Counts the memory of this payload until it has been sent or dropped. */
    void chargeTo(MemoryBudget.Account responses, boolean hasTls) {
        long encryptedBytes = hasTls ? Math.min(fileBytes, TlsTransport.MAX_BUFFERED_BYTES) : 0;
        long overheadBytes = OVERHEAD_BYTES * (1L + (parts == null ? 0 : parts.size()));
        memoryBytes = head.capacity() + bytes - fileBytes + encryptedBytes + overheadBytes;
        account = responses;
        responses.add(memoryBytes);
    }

    long memoryBytes() {
        return memoryBytes;
    }

    /** Releases all parts. To be called if the payload will not be sent. */
    public void release() {
        head.release();
        if (parts != null) {
            parts.forEach(ReferenceCountUtil::release);
        }
        onSent();
    }

    /** Writes all parts to the channel, which releases them. Completes {@code promise} with the last part. */
    void writeTo(Channel channel, ChannelPromise promise) {
        head.setInt(0, Math.toIntExact(bytes()));
        List<Object> between = parts;
        if (between == null) {
            channel.write(head, promise);
            return;
        }
        int end = head.writerIndex();
        int last = between.size() - 1;
        int from = 0;
        for (int i = 0; i <= last; i++) {
            if (partPositions[i] > from) {
                channel.write(head.retainedSlice(from, partPositions[i] - from), channel.voidPromise());
                from = partPositions[i];
            }
            channel.write(between.get(i), i == last && from == end ? promise : channel.voidPromise());
        }
        if (from < end) {
            channel.write(head.readerIndex(from), promise);
        } else {
            head.release();
        }
    }

    /** Called when the channel no longer uses any part. Runs the callbacks that release borrowed bytes. */
    void onSent() {
        if (account != null) {
            account.release(memoryBytes);
        }
        if (releases != null) {
            releases.forEach(Runnable::run);
        }
    }

    private Payload add(Object part, long partBytes) {
        if (parts == null) {
            parts = new ArrayList<>(4);
        }
        if (parts.size() == partPositions.length) {
            partPositions = Arrays.copyOf(partPositions, Math.max(4, partPositions.length * 2));
        }
        partPositions[parts.size()] = head.writerIndex();
        parts.add(part);
        bytes += partBytes;
        return this;
    }
}
