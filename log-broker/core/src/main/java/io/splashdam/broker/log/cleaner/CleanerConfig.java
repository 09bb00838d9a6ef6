package io.splashdam.broker.log.cleaner;

/**
 * Holds the memory limits of the log cleaner.
 *
 * @param dedupeBufferBytes the setting {@code log.cleaner.dedupe.buffer.size}: the memory for the keys of one cleaning,
 *     with 24 bytes per key
 * @param ioBufferBytes the setting {@code log.cleaner.io.buffer.size}: half is used for reading, half for writing. A
 *     larger batch uses more
 */
public record CleanerConfig(long dedupeBufferBytes, int ioBufferBytes) {
    /** Checks that both buffers have their minimum size. */
    public CleanerConfig {
        if (dedupeBufferBytes < 48 || ioBufferBytes < 256) {
            throw new IllegalArgumentException("Expected log.cleaner.dedupe.buffer.size of at least 48 and"
                    + " log.cleaner.io.buffer.size of at least 256, but they were " + dedupeBufferBytes + " and "
                    + ioBufferBytes);
        }
    }
}
