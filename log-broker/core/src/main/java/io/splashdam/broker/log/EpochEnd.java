package io.splashdam.broker.log;

/** Describes the end offset of a leader epoch (KIP-101). */
public record EpochEnd(int epoch, long endOffset) {
    /** The result if the log has no epoch at or below the requested one. */
    public static final EpochEnd UNKNOWN = new EpochEnd(-1, -1);
}
