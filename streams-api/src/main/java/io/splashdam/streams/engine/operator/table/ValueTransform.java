package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.Row;
import org.jspecify.annotations.Nullable;

/**
 * Transforms the values of a table, including its deletions. Each task has its own instance, which is owned by the
 * task's thread.
 */
public interface ValueTransform {
    /** Sets the row to which the next values belong. */
    void begin(Row in);

    /**
     * Returns the transformed value, or null if there is none.
     *
     * @param value the value, or null if there is none or it was deleted
     */
    @Nullable
    Object apply(@Nullable Object key, @Nullable Object value);

    /** Called when the watermark advances; see {@link Operator#onWatermark}. */
    boolean onWatermark(long watermarkMs);

    /** Called when the operator is flushed; see {@link Operator#flush}. */
    void flush();

    /** Releases all resources. Called once, when the task is closed. */
    void close();
}
