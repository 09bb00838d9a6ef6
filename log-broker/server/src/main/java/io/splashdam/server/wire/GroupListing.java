package io.splashdam.server.wire;

import io.netty.buffer.ByteBuf;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.server.net.Buffers;
import io.splashdam.server.net.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Holds a response to ListGroups whose groups are encoded as they arrive. As objects, the 600,000 groups that a broker
 * with the default heap can have would not fit into it. Used by one thread at a time.
 */
public final class GroupListing extends ListGroupsResponseData {
    /** The limit for all listings of this process. The direct memory is as large as the heap by default. */
    public static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 3;

    /** Listings up to this size never wait for others. */
    private static final long SMALL_BYTES = 1 << 20;

    private static final AtomicLong ALL_BYTES = new AtomicLong();
    private static final short FIRST_FLEXIBLE_VERSION = 3;

    private final short version;
    private final List<ByteBuf> pages = new ArrayList<>();
    private int count;
    private long bytes;

    /** Creates a response without groups. */
    public GroupListing(short version) {
        this.version = version;
    }

    /**
     * Adds groups. Returns POLICY_VIOLATION if the listing exceeds {@link #MAX_BYTES}, and the retriable
     * COORDINATOR_NOT_AVAILABLE if it does so together with others.
     */
    public ErrorCode add(List<ListedGroup> groups) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        groups.forEach(group -> group.addSize(size, cache, version));
        long needed = bytes + size.totalSize();
        if (needed > SMALL_BYTES && ALL_BYTES.get() + size.totalSize() > MAX_BYTES) {
            return needed > MAX_BYTES ? ErrorCode.POLICY_VIOLATION : ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        ByteBuf page = Buffers.pool().directBuffer(size.totalSize());
        pages.add(page);
        bytes = needed;
        ALL_BYTES.addAndGet(size.totalSize());
        ByteBufWritable out = new ByteBufWritable(page);
        groups.forEach(group -> group.write(out, cache, version));
        count += groups.size();
        return ErrorCode.NONE;
    }

    /** Drops the groups. */
    public void clear() {
        pages.forEach(ByteBuf::release);
        pages.clear();
        ALL_BYTES.addAndGet(-bytes);
        bytes = 0;
        count = 0;
    }

    /** {@link ResponseErrors} finds only declared getters. */
    @Override
    @SuppressWarnings("RedundantOverride")
    public short errorCode() {
        return super.errorCode();
    }

    /** Encodes the response, which takes over the buffers. */
    Payload encode(RequestHeader header) {
        Payload payload = Payload.withHead(32);
        ResponseEncoder.writeHeader(header, payload);
        ByteBufWritable out = new ByteBufWritable(payload.head());
        if (version >= 1) {
            out.writeInt(throttleTimeMs());
        }
        out.writeShort(errorCode());
        if (version >= FIRST_FLEXIBLE_VERSION) {
            out.writeUnsignedVarint(count + 1);
        } else {
            out.writeInt(count);
        }
        pages.forEach(payload::add);
        if (version >= FIRST_FLEXIBLE_VERSION) {
            out.writeUnsignedVarint(0);
        }
        long sentBytes = bytes;
        return payload.onRelease(() -> ALL_BYTES.addAndGet(-sentBytes));
    }
}
