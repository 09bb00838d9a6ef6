package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Appends records to a topic as fast as the broker accepts them, with one open batch per partition. */
final class TopicFiller implements AutoCloseable {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int BATCHES_IN_FLIGHT = 64;

    private final LocalClient client;
    private final String topic;
    private final BatchBuilder[] builders;
    private long keyless;
    private final Semaphore inFlightPermits = new Semaphore(BATCHES_IN_FLIGHT);
    private final AtomicReference<@Nullable LocalException> firstError = new AtomicReference<>();

    TopicFiller(LocalClient client, String topic) {
        this.client = client;
        this.topic = topic;
        this.builders = new BatchBuilder[client.partitionCount(topic)];
        for (int i = 0; i < builders.length; i++) {
            builders[i] = new BatchBuilder(BATCH_BYTES);
            builders[i].begin(ByteBuffer.allocate(BATCH_BYTES));
        }
    }

    /**
     * Appends a record to the partition that Kafka's clients choose for its key, or to the partitions in turn if there
     * is no key.
     */
    void append(long timestampMs, byte @Nullable [] key, byte[] value) {
        int partition = key == null
                ? (int) (keyless++ % builders.length)
                : PartitionHash.partition(key, 0, key.length, builders.length);
        BatchBuilder builder = builders[partition];
        if (!builder.hasCapacityFor(key == null ? 0 : key.length, value.length)) {
            send(partition);
        }
        builder.append(timestampMs, key, value);
    }

    /** Sends the open batches. */
    void flush() {
        for (int partition = 0; partition < builders.length; partition++) {
            if (!builders[partition].isEmpty()) {
                send(partition);
            }
        }
    }

    private void send(int partition) {
        inFlightPermits.acquireUninterruptibly();
        ByteBuffer batch = builders[partition].build();
        // At a low rate, batches are small. The builder enlarges the next buffer if necessary.
        int nextBytes = Math.min(BATCH_BYTES, 2 * batch.limit());
        client.append(topic, partition, batch, new AppendCallback() {
            @Override
            public void onAppended(long baseOffset, long logAppendTimeMs) {
                inFlightPermits.release();
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                firstError.compareAndSet(null, new LocalException(error, message));
                inFlightPermits.release();
            }
        });
        builders[partition].begin(ByteBuffer.allocate(nextBytes));
    }

    /**
     * Waits until all records are as durable as the topic requires.
     *
     * @throws LocalException if the broker has rejected a batch
     */
    @Override
    public void close() {
        flush();
        inFlightPermits.acquireUninterruptibly(BATCHES_IN_FLIGHT);
        inFlightPermits.release(BATCHES_IN_FLIGHT);
        LocalException refused = firstError.get();
        if (refused != null) {
            throw refused;
        }
    }
}
