package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.EpochEnd;
import io.splashdam.broker.log.OffsetOutOfRangeException;
import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.FetchCheck;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ReadFailures;
import io.splashdam.server.wire.FetchRequest;
import io.splashdam.server.wire.FetchedPartition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one partition for a Fetch request: a slice of the log, nothing, or an error. The slice keeps
 * its segment open, but its bytes have not been read yet.
 *
 * <p>Owned by the event loop that reads. The slice is released by {@link #toResponse} or {@link #release}.
 */
final class PartitionRead {
    private final FetchedPartition response;
    private final long offset;
    private final @Nullable Partition partition;

    /** Null if there are no records, or if they have been released. */
    private @Nullable LogSlice slice;

    private PartitionRead(
            FetchedPartition response, long offset, @Nullable Partition partition, @Nullable LogSlice slice) {
        this.response = response;
        this.offset = offset;
        this.partition = partition;
        this.slice = slice;
    }

    /** Returns an error for a partition that this broker does not lead, or that the client may not read. */
    static PartitionRead unknown(FetchRequest.FetchPartition wanted, ErrorCode error) {
        // Kafka sends an empty list with a refusal.
        FetchedPartition response =
                newResponse(wanted).aborted(error == ErrorCode.TOPIC_AUTHORIZATION_FAILED ? List.of() : null);
        return refused(response, wanted, error);
    }

    /**
     * Returns no records, but the replica that the consumer should read from (KIP-392).
     *
     * @param leader provides the offsets of the response; null if this broker is not the leader
     */
    static PartitionRead redirected(FetchRequest.FetchPartition wanted, int replicaId, @Nullable Partition leader) {
        return new PartitionRead(
                newResponse(wanted).preferredReadReplica(replicaId), wanted.fetchOffset(), leader, null);
    }

    /**
     * Reads a partition.
     *
     * @param from the partition
     * @param wanted the partition's part of the request
     * @param isolationLevel determines up to which offset records are returned
     * @param maxBytes maximum size of the records
     * @param mayExceed whether the first batch is returned even if it is larger than {@code maxBytes}
     * @param check the result of checking the position
     */
    static PartitionRead read(
            Partition from,
            FetchRequest.FetchPartition wanted,
            IsolationLevel isolationLevel,
            int maxBytes,
            boolean mayExceed,
            FetchCheck check) {
        FetchedPartition response = newResponse(wanted);
        if (!check.error().isNone()) {
            return refused(response, wanted, check.error());
        }
        EpochEnd diverging = check.diverging();
        if (diverging != null) {
            response.diverging(diverging.epoch(), diverging.endOffset());
        }
        boolean isFull = maxBytes <= 0 && !mayExceed;
        boolean hasNothing =
                isFull || response.hasDiverged() || wanted.fetchOffset() >= from.readableEnd(isolationLevel);
        try {
            long cleanedTo = from.log().cleanedTo();
            LogSlice slice = hasNothing ? null : from.read(wanted.fetchOffset(), maxBytes, isolationLevel, mayExceed);
            if (slice != null && isolationLevel == IsolationLevel.FOLLOWER) {
                response.deletions(from.log().deletions().afterRead(cleanedTo));
            }
            response.aborted(isolationLevel == IsolationLevel.READ_COMMITTED ? aborted(slice) : null);
            return new PartitionRead(response, wanted.fetchOffset(), from, slice);
        } catch (OffsetOutOfRangeException e) {
            return refused(response, wanted, from.isClosed() ? from.errorWhenClosed() : ErrorCode.OFFSET_OUT_OF_RANGE);
        } catch (IOException e) {
            return refused(response, wanted, ReadFailures.report(from, wanted.fetchOffset(), e));
        }
    }

    private static List<FetchedPartition.AbortedTransactionEntry> aborted(@Nullable LogSlice slice) throws IOException {
        List<FetchedPartition.AbortedTransactionEntry> aborted = new ArrayList<>();
        if (slice != null) {
            try {
                for (AbortedTransaction each : slice.abortedTransactions()) {
                    aborted.add(new FetchedPartition.AbortedTransactionEntry(each.producerId(), each.firstOffset()));
                }
            } catch (IOException | RuntimeException e) {
                slice.release();
                throw e;
            }
        }
        return aborted;
    }

    private static PartitionRead refused(
            FetchedPartition response, FetchRequest.FetchPartition wanted, ErrorCode error) {
        return new PartitionRead(response.error(error), wanted.fetchOffset(), null, null);
    }

    private static FetchedPartition newResponse(FetchRequest.FetchPartition wanted) {
        return new FetchedPartition(wanted.topic(), wanted.partition());
    }

    int bytes() {
        return slice == null ? 0 : slice.bytes();
    }

    /** Returns the read after this one, or null if this one has no records or reaches the end. */
    @Nullable
    NextRead next(int maxBytes, IsolationLevel isolation) {
        return partition != null
                        && slice != null
                        && !slice.isEmpty()
                        && slice.endOffset() < partition.readableEnd(isolation)
                ? new NextRead(partition, slice.endOffset(), maxBytes, isolation)
                : null;
    }

    /**
     * Returns whether the client should get the response now, because the partition has an error or a diverging log.
     * Only a leader redirects at once. A consumer would otherwise spin between two brokers that disagree about the ISR.
     */
    boolean isUrgent() {
        return !response.error().isNone() || response.hasDiverged() || (response.isRedirected() && partition != null);
    }

    /**
     * Returns the partition's part of the response, with the records and the current offsets. Releases the slice or
     * hands it over to the response.
     *
     * @param mayCopy if false, the kernel sends the records (sendfile). Those of an in-memory log are always copied.
     */
    FetchedPartition toResponse(boolean mayCopy, boolean isForConsumer) {
        Partition from = partition;
        if (from == null) {
            return response;
        }
        try {
            int bytes = bytes();
            takeRecords(mayCopy);
            if (bytes > 0 && isForConsumer) {
                from.reportRead(bytes);
            }
        } catch (IOException e) {
            return response.error(ReadFailures.report(from, offset, e));
        }
        if (from.isClosed()) {
            // The log may have been truncated and written again during the read.
            response.release();
            return response.error(from.errorWhenClosed());
        }
        return response.offsets(from.highWatermark(), from.lastStableOffset(), from.startOffset());
    }

    private void takeRecords(boolean mayCopy) throws IOException {
        LogSlice records = slice;
        if (records == null || records.isEmpty()) {
            release();
            return;
        }
        FileChannel file = records.file().channel();
        try {
            if (file != null && !mayCopy) {
                records.verify();
                response.add(file, records.position(), records.bytes(), records::release);
                slice = null;
            } else {
                records.readInto(response.allocateRecords(records.bytes()));
            }
        } catch (IOException | RuntimeException e) {
            response.release();
            throw e;
        } finally {
            release();
        }
    }

    /** Releases the slice, unless it was handed over to the response. */
    void release() {
        LogSlice held = slice;
        slice = null;
        if (held != null) {
            held.release();
        }
    }
}
