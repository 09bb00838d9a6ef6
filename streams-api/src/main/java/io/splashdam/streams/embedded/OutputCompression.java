package io.splashdam.streams.embedded;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.CompressionConversion;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compresses those batches for one topic that are worth it (ADR 197). Owned by its transaction. */
final class OutputCompression {
    private static final Logger log = LoggerFactory.getLogger(Embedded.class);

    /** Smaller batches are those of a writer without a backlog, for which latency counts. */
    private static final int MIN_BYTES = 4 << 10;

    /** A larger batch is a single record, of which writers and readers would need another copy on the heap. */
    private static final int MAX_BYTES = 1 << 20;

    /** So many batches stay uncompressed after one that has not shrunk to a half. */
    private static final int SKIPPED_BATCHES = 31;

    /** Null if the writer chooses. */
    private @Nullable Compression ofTopic;

    private int skipped;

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

    /** Completes the batch of a builder. */
    ByteBuffer build(BatchBuilder builder) {
        int plainBytes = builder.sizeBytes();
        if (plainBytes < MIN_BYTES || plainBytes > MAX_BYTES) {
            return builder.compression(Compression.NONE).build();
        }
        if (skipped > 0) {
            skipped--;
            return builder.compression(Compression.NONE).build();
        }
        ByteBuffer batch =
                builder.compression(ofTopic != null ? ofTopic : Preferred.CODEC).build();
        skipped = ofTopic == null && batch.limit() > plainBytes / 2 ? SKIPPED_BATCHES : 0;
        return batch;
    }
}
