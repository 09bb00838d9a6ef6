package io.splashdam.engine.operator;

/** Processes batches of records. Owned by the task's thread. */
public interface Operator {
    /**
     * Processes every row of {@code in}, which is valid until this method returns. Implementations that run the user's
     * code set {@link RecordBatch#currentRow} to the current row first.
     */
    void process(RecordBatch in);

    /**
     * Forwards the results that were produced before the user's code threw an exception. Called after the failed row
     * has been skipped.
     */
    default void afterFailure() {}

    /** Forwards the results that were held back until the commit. Called at the beginning of each commit. */
    default void flush() {}

    /**
     * Advances event time to the watermark: no records before it are expected any more. The value grows with each call.
     * Called only in tasks {@linkplain TaskProgress#usesWatermarks that use watermarks}, and for upstream operators
     * first.
     *
     * @return true if records were forwarded
     */
    default boolean onWatermark(long watermarkMs) {
        return false;
    }

    /**
     * Closes all windows that hold records and forwards everything that waits for time to advance. Called when the
     * input has ended and everything has been committed, once for each operator, upstream operators first. Windows that
     * were closed here stay closed after a restart.
     *
     * @return true if anything has changed
     */
    default boolean endInput() {
        return false;
    }

    /** Releases all resources. Called once, when the task is closed. */
    default void close() {}
}
