package io.splashdam.pipeline.connector;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the records that a source has read. They are written with the next commit. Used by the source's thread.
 *
 * <p>A source partition is a unit that has its own offset and its own order, such as a file or a table. Records without
 * a key go to the same topic partition if they belong to the same source partition, so that they stay in order.
 */
public interface SourceOutput {
    /**
     * Declares that the next records are a <em>snapshot</em>: existing data that the source has found at once, such as the
     * files of a listing or the rows of a table. Windows wait for the end of a snapshot, so its records may have any
     * order. The snapshot ends with the first {@linkplain Source#poll poll} that returns false. Only a source that
     * finds a further snapshot within a poll has to call this method. During a snapshot, it has no effect.
     */
    default void beginSnapshot() {}

    /** Adds a record to the next commit. If the topic refuses the record, {@code errors.tolerance} applies. */
    default void add(String sourcePartition, SourceRecord record) {
        offer(sourcePartition, record, () -> sourcePartition);
    }

    /**
     * Adds a record like {@link #add}. Returns false if the topic refuses the record, for example because of its size.
     *
     * @param place says where a refused record was found, such as {@code orders.csv line 17}
     */
    boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place);

    /**
     * Reports input that cannot be parsed as a record. The setting {@code errors.tolerance} decides whether this stops
     * the connector, or whether the bytes are skipped or written to the dead letter topic.
     *
     * @param place where the bytes were found, such as {@code orders.csv line 17}
     */
    void reject(String sourcePartition, String place, byte[] bytes, String reason);

    /**
     * Reports that the records from one offset up to, but not including, another were deleted before they could be read. The
     * connector continues, but the console shows the loss, and {@code run} fails.
     */
    default void missed(String sourcePartition, long fromOffset, long toOffset) {}

    /**
     * Sets the source offset after the records that were added before this call. Null deletes the offset of this source
     * partition.
     */
    void setOffset(String sourcePartition, @Nullable String offset);
}
