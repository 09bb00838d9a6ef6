package io.splashdam.perf.embedded;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.shell.measure.Meter;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * A reusable batch. The producer's thread fills it; from the append to its completion, the broker owns it. Completion
 * returns it to the queue of free batches.
 */
final class BatchInFlight implements AppendCallback {
    private final BlockingQueue<BatchInFlight> free;
    private final BatchBuilder builder;
    private ByteBuffer buffer;
    private @Nullable Meter meter;
    private int partition;
    private long oldestDueNs;
    private int count;
    private long valueBytes;

    BatchInFlight(int maxBytes, Compression compression, BlockingQueue<BatchInFlight> free) {
        this.builder = new BatchBuilder(maxBytes).compression(compression);
        this.buffer = ByteBuffer.allocateDirect(maxBytes);
        this.free = free;
    }

    /** Begins an empty batch, whose first record was due at {@code dueNs}. */
    void begin(int targetPartition, long dueNs, Meter targetMeter) {
        builder.begin(buffer);
        partition = targetPartition;
        oldestDueNs = dueNs;
        meter = targetMeter;
        count = 0;
        valueBytes = 0;
    }

    /** Adds a record. Returns false if the batch is full. */
    boolean add(long timestampMs, byte @Nullable [] key, byte[] value) {
        if (!builder.hasCapacityFor(key == null ? 0 : key.length, value.length)) {
            return false;
        }
        builder.append(timestampMs, key, value);
        count++;
        valueBytes += value.length;
        return true;
    }

    int partition() {
        return partition;
    }

    void appendTo(EmbeddedTopic topic) {
        buffer = builder.build();
        topic.client().append(topic.name(), partition, buffer, this);
    }

    @Override
    public void onAppended(long baseOffset, long logAppendTimeMs) {
        Objects.requireNonNull(meter).onCompleted(count, valueBytes, System.nanoTime() - oldestDueNs);
        free.add(this);
    }

    @Override
    public void onRejected(ErrorCode error, String message) {
        Objects.requireNonNull(meter).onFailed(new LocalException(error, message));
        free.add(this);
    }
}
