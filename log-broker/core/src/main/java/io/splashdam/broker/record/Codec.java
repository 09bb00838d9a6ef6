package io.splashdam.broker.record;

import java.io.IOException;

/** Compresses and decompresses the records of a batch in a format that Kafka's clients can read. Thread-safe. */
interface Codec {
    void compress(byte[] from, int start, int length, BoundedBytes into) throws IOException;

    /** Compresses like {@link #compress}, with a faster level if that is about as good. */
    default void compressQuickly(byte[] from, int start, int length, BoundedBytes into) throws IOException {
        compress(from, start, length, into);
    }

    /**
     * Decompresses all bytes.
     *
     * @throws DecompressedTooLargeException if the result exceeds the limit of {@code into}
     */
    void decompress(byte[] from, int start, int length, BoundedBytes into) throws IOException;
}
