package io.splashdam.console.read;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.local.FetchedBatches;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.log.OffsetOutOfRangeException;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Accesses the partitions of a topic: directly if this node leads them, and otherwise with Kafka's requests. */
final class LeaderLogs {
    /** Limits a batch, both as it is stored and after decompression. */
    static final int MAX_BATCH_BYTES =
            (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

    private static final int LOCAL_READ_BYTES = 64 << 10;
    private static final int REMOTE_READ_BYTES = 256 << 10;
    private static final long TIMEOUT_MS = 2_000;

    private final Broker broker;
    private final TopicImage topic;

    /** A request waits only once for each of them. */
    private final Set<Integer> silentNodes = new HashSet<>();

    private ByteBuffer buffer = ByteBuffer.allocate(0);

    LeaderLogs(Broker broker, TopicImage topic) {
        this.broker = broker;
        this.topic = topic;
    }

    /** Looks up an offset as ListOffsets does. */
    long offset(int partition, long timestampMs, IsolationLevel isolation) {
        Partition local = local(partition);
        try {
            if (local == null) {
                return atLeader(
                        partition, leader -> requests().listOffset(leader, name(partition), timestampMs, isolation));
            }
            if (timestampMs < 0) {
                return timestampMs == BrokerRequests.EARLIEST ? local.startOffset() : local.readableEnd(isolation);
            }
            TimestampedOffset found = local.offsetForTime(timestampMs, isolation);
            return found == null ? -1 : found.offset();
        } catch (IOException e) {
            throw new UnavailableException("its offsets cannot be looked up in the log");
        }
    }

    /**
     * Returns batches that are valid until the next call.
     *
     * @param isSingle whether one batch is enough
     * @throws IOException if this offset cannot be read, but others may be
     */
    FetchedBatches fetch(int partition, long offset, boolean isSingle, IsolationLevel isolation) throws IOException {
        Partition local = local(partition);
        if (local == null) {
            int maxBytes = isSingle ? 1 : REMOTE_READ_BYTES;
            return atLeader(
                    partition, leader -> requests().fetch(leader, name(partition), offset, maxBytes, isolation));
        }
        try {
            return load(local.read(offset, isSingle ? 1 : LOCAL_READ_BYTES, isolation, true));
        } catch (OffsetOutOfRangeException e) {
            throw new IOException(e);
        }
    }

    private FetchedBatches load(LogSlice slice) throws IOException {
        try {
            if (slice.bytes() > MAX_BATCH_BYTES) {
                throw new TooLargeException();
            }
            if (buffer.capacity() < slice.bytes()) {
                buffer = ByteBuffer.allocate(slice.bytes() + slice.bytes() / 8);
            }
            slice.readInto(buffer.clear());
            return new FetchedBatches(buffer.flip(), slice.abortedTransactions());
        } finally {
            slice.release();
        }
    }

    private @Nullable Partition local(int number) {
        Partition found = broker.partitions().leader(topic.id(), number);
        return found != null && !found.isClosed() && found.isHighWatermarkCurrent() ? found : null;
    }

    private <T> T atLeader(int partition, Function<Integer, CompletableFuture<T>> request) throws IOException {
        int leader = leader(partition);
        try {
            if (!silentNodes.contains(leader)) {
                return request.apply(leader)
                        .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .join();
            }
        } catch (CompletionException e) {
            if (e.getCause() instanceof LocalException refused) {
                switch (refused.error()) {
                    case OFFSET_OUT_OF_RANGE, CORRUPT_MESSAGE, KAFKA_STORAGE_ERROR -> throw new IOException(refused);
                    default -> throw new UnavailableException("node " + leader + " responds with " + refused.error());
                }
            }
            silentNodes.add(leader);
        }
        throw new UnavailableException("node " + leader + " does not respond");
    }

    private int leader(int partition) {
        ClusterImage image = broker.image();
        TopicImage current = image.topic(topic.id());
        if (current == null) {
            throw new UnavailableException("the topic has been deleted");
        }
        if (!image.isCluster() || !image.partition(current, partition).isOnline()) {
            throw new UnavailableException("the partition is offline");
        }
        return image.partition(current, partition).leader();
    }

    private BrokerRequests requests() {
        return Objects.requireNonNull(broker.client().requests());
    }

    private TopicPartition name(int partition) {
        return new TopicPartition(topic.name(), partition);
    }

    /** Reports a stored batch above {@link #MAX_BATCH_BYTES}. */
    static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;
    }
}
