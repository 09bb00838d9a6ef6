package io.splashdam.streams.embedded;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.CompressionConversion;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compresses those batches for one topic that are worth it (docs/internals/design/exchange.md). Owned by its
 * transaction.
 */
final class OutputCompression {
    private static final Logger log = LoggerFactory.getLogger(Embedded.class);

    /** Smaller batches are those of a writer without a backlog, for which latency counts. */
    private static final int MIN_BYTES = 4 << 10;

    /** A larger batch is a single record, of which writers and readers would need another copy on the heap. */
    private static final int MAX_BYTES = 1 << 20;

    /** So many batches stay uncompressed after one that has not shrunk to a half. */
    private static final int SKIPPED_BATCHES = 31;

    /** So many batches may be on their way through other threads. */
    private static final int MAX_JOBS = 4;

    /** Null if the writer chooses. */
    private @Nullable Compression ofTopic;

    private int skipped;

    /** False until a batch has been worth its compression. The next batch waits for that result. */
    private boolean hasPaid;

    private final Deque<SharedJob<Built>> jobs = new ArrayDeque<>();

    /** Batches whose memory is used again. */
    private final Deque<Batch> spare = new ArrayDeque<>();

    /** A builder with its memory. */
    static final class Batch {
        private static final int MAX_BATCH_BYTES = 128 * 1024;
        private static final int FIRST_BYTES = 16 * 1024;

        final BatchBuilder builder = new BatchBuilder(MAX_BATCH_BYTES);
        private ByteBuffer buffer = ByteBuffer.allocate(FIRST_BYTES);

        private Batch() {
            builder.begin(buffer);
        }

        /** Removes all records. */
        Batch begin() {
            builder.begin(buffer);
            return this;
        }

        private ByteBuffer build(Compression codec) {
            buffer = builder.compression(codec).build();
            return buffer;
        }
    }

    private record Built(Batch batch, Compression codec, int plainBytes, Consumer<ByteBuffer> receiver) {}

    /** Loads the native library with the first large batch, and not at the start. */
    private static final class Preferred {
        static final Compression CODEC = load();

        private static Compression load() {
            if (Compression.ZSTD.isAvailable()) {
                return Compression.ZSTD;
            }
            log.warn("Batches are not compressed, because the native library of zstd cannot be loaded."
                    + " Set -DZstdTempFolder to a directory that allows executable files");
            return Compression.NONE;
        }
    }

    /** Applies the setting {@code compression.type} of the topic. */
    void follow(String compressionType) {
        ofTopic = CompressionConversion.ofTopic(compressionType);
    }

    /** Returns an empty batch. */
    Batch newBatch() {
        return spare.isEmpty() ? new Batch() : spare.pop().begin();
    }

    /**
     * Completes a full batch, if possible on a free core. The batches reach their receivers in their order, on the calling thread, at
     * the latest in {@link #awaitAll}. A receiver has to copy the bytes.
     */
    void submit(Batch batch, Consumer<ByteBuffer> receiver) {
        while (!jobs.isEmpty() && (jobs.size() == MAX_JOBS || jobs.element().isDone())) {
            deliverNext();
        }
        Compression codec = choose(batch);
        if (codec == Compression.NONE || !hasPaid) {
            awaitAll();
            deliver(build(batch, codec, receiver));
        } else {
            jobs.add(SharedJob.submit(() -> build(batch, codec, receiver)));
        }
    }

    /** Passes all submitted batches to their receivers. */
    void awaitAll() {
        while (!jobs.isEmpty()) {
            deliverNext();
        }
    }

    /** Discards the submitted batches. */
    void clear() {
        jobs.forEach(SharedJob::cancel);
        jobs.clear();
    }

    private void deliverNext() {
        deliver(jobs.remove().await(jobs));
    }

    private void deliver(Built built) {
        onBuilt(built.batch.buffer, built.codec, built.plainBytes);
        built.receiver.accept(built.batch.buffer);
        if (built.plainBytes <= MAX_BYTES) {
            spare.push(built.batch);
        }
    }

    private static Built build(Batch batch, Compression codec, Consumer<ByteBuffer> receiver) {
        int plainBytes = batch.builder.sizeBytes();
        batch.build(codec);
        return new Built(batch, codec, plainBytes, receiver);
    }

    /** Completes a batch on the calling thread. The result is valid until the batch begins again. */
    ByteBuffer build(Batch batch) {
        Compression codec = choose(batch);
        int plainBytes = batch.builder.sizeBytes();
        onBuilt(batch.build(codec), codec, plainBytes);
        return batch.buffer;
    }

    private Compression choose(Batch batch) {
        int plainBytes = batch.builder.sizeBytes();
        if (plainBytes < MIN_BYTES || plainBytes > MAX_BYTES) {
            return Compression.NONE;
        }
        if (skipped > 0) {
            skipped--;
            return Compression.NONE;
        }
        return ofTopic != null ? ofTopic : Preferred.CODEC;
    }

    private void onBuilt(ByteBuffer batch, Compression codec, int plainBytes) {
        if (codec != Compression.NONE) {
            hasPaid = ofTopic != null || batch.limit() <= plainBytes / 2;
            skipped = hasPaid ? skipped : SKIPPED_BATCHES;
        }
    }
}
