package io.splashdam.broker.partition;

/**
 * Waits for new records of a partition. Called on the thread that advances an offset or closes the partition. Must
 * not block.
 */
public interface ProgressListener {
    /** Called when the flushed end or the high watermark has advanced, records were deleted on request, or the partition has been closed. */
    void onProgress(Partition partition);
}
