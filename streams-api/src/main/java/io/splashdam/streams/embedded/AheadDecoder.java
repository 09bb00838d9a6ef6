package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.serde.Codec;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses, decodes and deserializes the compressed batches that follow the one in progress, as {@link SharedJob}s. Only a
 * backlog has such batches.
 *
 * <pre>
 *   bytes of one read   | processed | in progress | submitted | later |
 * </pre>
 *
 * <p>Owned by the {@link BatchDecoder} of one partition.
 */
final class AheadDecoder {
    /** The limit for a source. A decoded batch usually takes 0.5 MB, so this is a sixteenth of the heap at most. */
    private static final long MAX_BATCHES = Math.min(32, Runtime.getRuntime().maxMemory() >> 23);

    private static final int MAX_BATCHES_OF_PARTITION = 4;

    /** A larger batch is decoded only when it is needed, because it may take much memory. */
    private static final int MAX_COMPRESSED_BYTES = 128 << 10;

    private final TopicPartition partition;
    private final Supplier<@Nullable Codec<?>> valueCodec;
    private final IntSupplier partitions;
    private final BatchView view = new BatchView();
    private final Deque<SharedJob<Decoded>> jobs = new ArrayDeque<>();

    /** Decoders whose memory is used again. */
    private final Deque<BatchDecoder> spare = new ArrayDeque<>();

    /** The decoder that holds the last result. */
    private @Nullable BatchDecoder returned;

    // The index and the offset after the last submitted batch.
    private int submittedAt;
    private long submittedOffset;

    private record Decoded(BatchDecoder decoder, SourceBatch batch) {}

    /**
     * @param valueCodec returns the codec that is likely to read the next values, or null
     * @param partitions returns the number of partitions that the source reads
     */
    AheadDecoder(TopicPartition partition, Supplier<@Nullable Codec<?>> valueCodec, IntSupplier partitions) {
        this.partition = partition;
        this.valueCodec = valueCodec;
        this.partitions = partitions;
    }

    boolean isEmpty() {
        return jobs.isEmpty();
    }

    /**
     * Submits the compressed batches that come next, up to the limit. The bytes must not change until this object is empty.
     *
     * @param at the index of the first batch that has not been returned
     * @param offset the offset after the batches that have been returned
     */
    void submit(ByteBuffer batches, int at, long offset) {
        if (jobs.isEmpty()) {
            submittedAt = at;
            submittedOffset = offset;
        }
        long maxJobs = Math.min(MAX_BATCHES_OF_PARTITION, MAX_BATCHES / partitions.getAsInt());
        while (jobs.size() < maxJobs && submittedAt < batches.limit()) {
            view.wrap(batches, submittedAt);
            if (view.compressionId() == 0 || view.sizeBytes() > MAX_COMPRESSED_BYTES) {
                return;
            }
            BatchDecoder decoder = spare.isEmpty() ? new BatchDecoder(partition, submittedOffset) : spare.pop();
            decoder.seek(submittedOffset);
            submittedOffset = Math.max(submittedOffset, view.nextOffset());
            decoder.setBatches(batches.slice(submittedAt, view.sizeBytes()), submittedOffset);
            submittedAt += view.sizeBytes();
            Codec<?> values = valueCodec.get();
            jobs.add(SharedJob.submit(() -> decode(decoder, values)));
        }
    }

    private static Decoded decode(BatchDecoder decoder, @Nullable Codec<?> values) {
        SourceBatch batch = Objects.requireNonNull(decoder.next());
        if (values != null && batch.bytes() <= BatchDecoder.MAX_AHEAD_BYTES) {
            batch.records().deserializeAhead(values);
        }
        return new Decoded(decoder, batch);
    }

    /** Returns the first submitted batch. It is valid until the next call of this method or of {@link #clear}. */
    SourceBatch take() {
        if (returned != null) {
            spare.push(returned);
            returned = null;
        }
        Decoded first = jobs.remove().await(jobs);
        returned = first.decoder;
        return first.batch;
    }

    /** Discards the submitted batches, and waits until no thread reads their bytes. Releases all memory. */
    void clear() {
        jobs.forEach(SharedJob::cancel);
        jobs.clear();
        spare.clear();
        returned = null;
    }
}
