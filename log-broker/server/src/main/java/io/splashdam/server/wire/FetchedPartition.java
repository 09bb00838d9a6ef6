package io.splashdam.server.wire;

import io.netty.buffer.ByteBuf;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.peer.Peers;
import io.splashdam.server.net.Buffers;
import io.splashdam.server.net.Payload;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents the response for one partition of a Fetch request: error, offsets and records. Records are not copied but
 * sent from the buffer or file that contains them.
 *
 * <p>Owned by the thread that builds the response. It also owns the records, until {@link FetchResponse#encode} takes
 * them over or {@link #release} drops them.
 *
 * <pre>
 *  partition (4) · error (2) · high watermark (8) · last stable offset (8) · from 5: log start offset (8)
 *  · [ aborted: producer id (8) · first offset (8) ] · from 11: preferred read replica (4) · records
 *  · tagged: 0 diverging epoch, 1 current leader, 21319 deletions
 * </pre>
 */
public final class FetchedPartition {
    private static final int DIVERGING_BYTES = 13;
    private static final int LEADER_BYTES = 9;

    private final RequestedTopic topic;
    private final int partition;
    private ErrorCode error = ErrorCode.NONE;
    private long highWatermark = -1;
    private long lastStableOffset = -1;
    private long logStartOffset = -1;
    private @Nullable List<AbortedTransactionEntry> aborted;
    private int preferredReadReplica = -1;
    private int divergingEpoch = -1;
    private long divergingEndOffset = -1;
    private int leaderId = -1;
    private int leaderEpoch = -1;
    private Deletions deletions = Deletions.UNKNOWN;
    private @Nullable List<Part> parts;
    private int recordsBytes;

    /**
     * Describes an aborted transaction. Consumers with {@code read_committed} skip its records from {@code firstOffset}
     * to its abort marker.
     */
    public record AbortedTransactionEntry(long producerId, long firstOffset) {}

    /** Creates a response without an error, offsets and records. */
    public FetchedPartition(RequestedTopic topic, int partition) {
        this.topic = topic;
        this.partition = partition;
    }

    /** Sets the error code. */
    public FetchedPartition error(ErrorCode error) {
        this.error = error;
        return this;
    }

    /** Sets the partition's offsets. */
    public FetchedPartition offsets(long highWatermark, long lastStableOffset, long logStartOffset) {
        this.highWatermark = highWatermark;
        this.lastStableOffset = lastStableOffset;
        this.logStartOffset = logStartOffset;
        return this;
    }

    /** Sets the aborted transactions among the records. Null for consumers with {@code read_uncommitted}. */
    public FetchedPartition aborted(@Nullable List<AbortedTransactionEntry> aborted) {
        this.aborted = aborted;
        return this;
    }

    /** Sets the replica from which the client should fetch instead (KIP-392). */
    public FetchedPartition preferredReadReplica(int nodeId) {
        this.preferredReadReplica = nodeId;
        return this;
    }

    /**
     * Tells the client that its log diverges from this one after the end of an epoch.
     *
     * @param epoch the last epoch that both logs have in common
     * @param endOffset the end offset of that epoch in this log
     */
    public FetchedPartition diverging(int epoch, long endOffset) {
        this.divergingEpoch = epoch;
        this.divergingEndOffset = endOffset;
        return this;
    }

    /** Tells the client which node leads the partition (KIP-951). */
    public FetchedPartition currentLeader(int nodeId, int epoch) {
        this.leaderId = nodeId;
        this.leaderEpoch = epoch;
        return this;
    }

    /** Tells a follower whether tombstones or markers may be missing between the records. */
    public FetchedPartition deletions(Deletions deletions) {
        this.deletions = deletions;
        return this;
    }

    /** Appends record batches and takes ownership of {@code batches}. */
    public FetchedPartition add(ByteBuf batches) {
        return add(new BufPart(batches), batches.readableBytes());
    }

    /** Appends record batches. Runs {@code release} when they have been sent or dropped. */
    public FetchedPartition add(ByteBuffer batches, Runnable release) {
        return add(new BufferPart(batches, release), batches.remaining());
    }

    /**
     * Appends a buffer of {@code bytes} from the pool and returns it. The caller must fill it completely with record
     * batches before the response is encoded.
     */
    public ByteBuffer allocateRecords(int bytes) {
        ByteBuf target = Buffers.pool().directBuffer(bytes, bytes).writerIndex(bytes);
        add(target);
        return target.nioBuffer(0, bytes);
    }

    /**
     * Appends record batches of a file, which the kernel sends directly. Runs {@code release} when they have been sent
     * or dropped.
     */
    public FetchedPartition add(FileChannel file, long position, int bytes, Runnable release) {
        return add(new FilePart(file, position, bytes, release), bytes);
    }

    /** Returns the total size of the records. */
    public int recordsBytes() {
        return recordsBytes;
    }

    /** Returns the error code. */
    public ErrorCode error() {
        return error;
    }

    /** Returns the partition's index. */
    public int partition() {
        return partition;
    }

    /** Returns the topic as it was named in the request. */
    public RequestedTopic topic() {
        return topic;
    }

    /** Returns the high watermark, or -1 if it was not set. */
    public long highWatermark() {
        return highWatermark;
    }

    /** Returns the log start offset, or -1 if it was not set. */
    public long logStartOffset() {
        return logStartOffset;
    }

    /** Returns whether the client is sent to another replica. */
    public boolean isRedirected() {
        return preferredReadReplica >= 0;
    }

    /** Returns whether {@link #diverging} was called. */
    public boolean hasDiverged() {
        return divergingEpoch >= 0 || divergingEndOffset >= 0;
    }

    /** Drops the records. To be called if the response will not be encoded. */
    public void release() {
        if (parts != null) {
            parts.forEach(Part::release);
            parts = null;
            recordsBytes = 0;
        }
    }

    void write(Payload payload, ByteBufWritable out, short version, boolean isFlexible) {
        out.writeInt(partition);
        out.error(error);
        out.writeLong(highWatermark);
        out.writeLong(lastStableOffset);
        if (version >= 5) {
            out.writeLong(logStartOffset);
        }
        writeAborted(out, isFlexible);
        if (version >= 11) {
            out.writeInt(preferredReadReplica);
        }
        out.count(recordsBytes, isFlexible);
        if (parts != null) {
            for (Part part : parts) {
                part.addTo(payload);
            }
            parts = null;
        }
        if (isFlexible) {
            writeTags(out);
        }
    }

    private void writeAborted(ByteBufWritable out, boolean isFlexible) {
        if (aborted == null) {
            out.count(-1, isFlexible);
            return;
        }
        out.count(aborted.size(), isFlexible);
        for (AbortedTransactionEntry transaction : aborted) {
            out.writeLong(transaction.producerId());
            out.writeLong(transaction.firstOffset());
            out.noTags(isFlexible);
        }
    }

    private void writeTags(ByteBufWritable out) {
        boolean hasDiverged = hasDiverged();
        boolean hasLeader = leaderId >= 0 || leaderEpoch >= 0;
        boolean hasDeletions = !deletions.equals(Deletions.UNKNOWN);
        out.writeUnsignedVarint((hasDiverged ? 1 : 0) + (hasLeader ? 1 : 0) + (hasDeletions ? 1 : 0));
        if (hasDiverged) {
            out.writeUnsignedVarint(0);
            out.writeUnsignedVarint(DIVERGING_BYTES);
            out.writeInt(divergingEpoch);
            out.writeLong(divergingEndOffset);
            out.noTags(true);
        }
        if (hasLeader) {
            out.writeUnsignedVarint(1);
            out.writeUnsignedVarint(LEADER_BYTES);
            out.writeInt(leaderId);
            out.writeInt(leaderEpoch);
            out.noTags(true);
        }
        if (hasDeletions) {
            out.writeUnsignedVarint(Peers.DELETIONS_TAG);
            out.writeUnsignedVarint(2 * Long.BYTES);
            out.writeLong(deletions.expiredTo());
            out.writeLong(deletions.appliedTo());
        }
    }

    private FetchedPartition add(Part part, int bytes) {
        if (parts == null) {
            parts = new ArrayList<>(4);
        }
        parts.add(part);
        recordsBytes = Math.addExact(recordsBytes, bytes);
        return this;
    }

    // ---- Records in a Netty buffer, a borrowed buffer or a file

    private sealed interface Part {
        void addTo(Payload payload);

        void release();
    }

    private record BufPart(ByteBuf batches) implements Part {
        @Override
        public void addTo(Payload payload) {
            payload.add(batches);
        }

        @Override
        public void release() {
            batches.release();
        }
    }

    private record BufferPart(ByteBuffer batches, Runnable whenDone) implements Part {
        @Override
        public void addTo(Payload payload) {
            payload.add(batches, whenDone);
        }

        @Override
        public void release() {
            whenDone.run();
        }
    }

    private record FilePart(FileChannel file, long position, int bytes, Runnable whenDone) implements Part {
        @Override
        public void addTo(Payload payload) {
            payload.add(file, position, bytes, whenDone);
        }

        @Override
        public void release() {
            whenDone.run();
        }
    }
}
