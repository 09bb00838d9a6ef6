package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Sequences;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches as an idempotent producer (KIP-98), so that a retry after a failover neither duplicates nor reorders
 * them. Each partition has one batch in flight. Thread-safe.
 */
final class ClusterAppends {
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Supplier<CompletableFuture<Long>> producerIds;
    private final BiFunction<TopicPartition, ByteBuffer, CompletableFuture<Long>> produce;
    private final int maxBytes;
    private final Semaphore freeBytes;
    private final Map<TopicPartition, PartitionProducer> producers = new ConcurrentHashMap<>();

    ClusterAppends(
            Supplier<CompletableFuture<Long>> producerIds,
            BiFunction<TopicPartition, ByteBuffer, CompletableFuture<Long>> produce,
            long maxBytes) {
        this.producerIds = producerIds;
        this.produce = produce;
        this.maxBytes = (int) Math.min(Integer.MAX_VALUE, maxBytes);
        this.freeBytes = new Semaphore(this.maxBytes, true);
    }

    /** Completes with the offset of the first record. Blocks while too many bytes are incomplete. */
    CompletableFuture<Long> append(UUID topicId, TopicPartition partition, ByteBuffer batches) {
        List<ByteBuffer> copies = split(partition, batches);
        int bytes = Math.min(maxBytes, batches.remaining());
        freeBytes.acquireUninterruptibly(bytes);
        return producers
                .compute(
                        partition,
                        (key, known) -> known != null && known.topicId.equals(topicId)
                                ? known
                                : new PartitionProducer(topicId, partition))
                .enqueue(copies, () -> freeBytes.release(bytes));
    }

    /** A produce request has one batch for a partition. The batches are copied, because their headers are changed. */
    private static List<ByteBuffer> split(TopicPartition partition, ByteBuffer batches) {
        List<ByteBuffer> copies = new ArrayList<>();
        BatchView view = new BatchView();
        int at = batches.position();
        do {
            if (!view.wrap(batches, at).isComplete() || view.crc() != view.computedCrc()) {
                throw new LocalException(
                        ErrorCode.CORRUPT_MESSAGE,
                        "Nothing was appended to " + partition + ". A batch is incomplete or damaged.");
            }
            copies.add(ByteBuffer.allocate(view.sizeBytes()).put(0, batches, at, view.sizeBytes()));
            at += view.sizeBytes();
        } while (at < batches.limit());
        return copies;
    }

    void awaitCompletion() {
        try {
            int before;
            do {
                before = freeBytes.availablePermits();
                if (freeBytes.tryAcquire(maxBytes, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                    freeBytes.release(maxBytes);
                    return;
                }
            } while (freeBytes.availablePermits() > before);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The lock guards the end of the queue. The producer id and the sequence belong to the append whose turn it is. */
    private final class PartitionProducer {
        private final UUID topicId;
        private final TopicPartition partition;
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        private @Nullable CompletableFuture<Long> producerId;
        private int sequence;
        private final AtomicInteger timeoutCount = new AtomicInteger();

        PartitionProducer(UUID topicId, TopicPartition partition) {
            this.topicId = topicId;
            this.partition = partition;
        }

        synchronized CompletableFuture<Long> enqueue(List<ByteBuffer> batches, Runnable onCompletion) {
            int knownTimeouts = timeoutCount.get();
            CompletableFuture<Long> result = last.thenCompose(
                    previous -> timeoutCount.get() == knownTimeouts ? send(batches.get(0)) : dropped());
            for (ByteBuffer batch : batches.subList(1, batches.size())) {
                result = result.thenCompose(first -> send(batch).thenApply(offset -> first));
            }
            result = result.whenComplete((offset, failure) -> {
                if (failure != null
                        && ClusterClient.causeOf(failure) instanceof LocalException refused
                        && refused.error() == ErrorCode.REQUEST_TIMED_OUT) {
                    timeoutCount.compareAndSet(knownTimeouts, knownTimeouts + 1);
                }
                onCompletion.run();
            });
            last = result.exceptionally(failure -> {
                // The leader may or may not have the batch, so its next sequence number is unknown.
                producerId = null;
                return -1L;
            });
            return result.copy();
        }

        /** Each append behind one that has timed out would wait as long again, or leave a gap in the order of the records. */
        private CompletableFuture<Long> dropped() {
            return CompletableFuture.failedFuture(
                    new LocalException(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "Nothing was appended to " + partition
                                    + ", because an earlier append has timed out. Check the brokers with 'splashdam cluster'."));
        }

        private CompletableFuture<Long> send(ByteBuffer batch) {
            if (producerId == null) {
                producerId = producerIds.get();
                sequence = 0;
            }
            return producerId.thenCompose(id -> {
                BatchView view = new BatchView().wrap(batch, 0);
                view.assignOffset(0, -1);
                if (!view.hasProducerId()) {
                    view.stampProducer(id, (short) 0, sequence);
                    sequence = Sequences.plus(sequence, view.lastOffsetDelta() + 1);
                }
                return produce.apply(partition, batch);
            });
        }
    }
}
