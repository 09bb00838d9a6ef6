package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;

/**
 * Translates what the writers of a partition hold into the times that its reader extracts. The extracted time of a held
 * record is unknown, so time stays where it was before the first record that may have overtaken it.
 *
 * <pre>
 *   timestamp in the log   900  (901 is held)  902  903
 *   extracted time          10                  30   40      time stays at 10 while 901 is held
 * </pre>
 *
 * <p>Pure. Owned by the stream thread.
 */
final class ExtractedHold {
    /** The greatest timestamp in the log of the records that have been read. */
    private long writtenMs = WatermarkInput.NONE;

    /** An extracted time that no held record precedes. */
    private long safeMs = WatermarkInput.NONE;

    // The next such time, as soon as nothing up to this timestamp is held.
    private long nextSafeMs = WatermarkInput.NONE;
    private long nextWrittenMs = WatermarkInput.NONE;

    /** Continues from the {@link #writtenMs()} and {@link #safeMs()} of an earlier run. */
    void resume(long committedWrittenMs, long committedSafeMs) {
        writtenMs = committedWrittenMs;
        safeMs = committedSafeMs;
        nextSafeMs = committedSafeMs;
    }

    long writtenMs() {
        return writtenMs;
    }

    long safeMs() {
        return safeMs;
    }

    void onRead(long logTimestampMs) {
        writtenMs = Math.max(writtenMs, logTimestampMs);
    }

    /**
     * Returns the time that the reader must not pass, or {@link HeldTimes#NOTHING}.
     *
     * @param heldMs the oldest timestamp that the writers hold
     * @param extractedMs the greatest time of the processed records
     */
    long translate(long heldMs, long extractedMs) {
        if (heldMs > nextWrittenMs) {
            safeMs = nextSafeMs;
            nextSafeMs = extractedMs;
            nextWrittenMs = writtenMs;
        }
        // A partition whose records all precede the held ones must not keep the time of later tasks back.
        return heldMs > writtenMs ? heldMs : safeMs;
    }
}
