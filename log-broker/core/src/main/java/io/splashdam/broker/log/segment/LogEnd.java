package io.splashdam.broker.log.segment;

/**
 * Describes the end of a log: the log end offset, and the segment and position where the next batch will be written.
 * Immutable, so that readers see values that belong together.
 *
 * @param digest the {@linkplain Digests digest} of the segment at this position
 */
public record LogEnd(long offset, Segment segment, int position, int digest) {
    /** Returns the end of a log whose last segment is empty. */
    public static LogEnd atStartOf(Segment segment) {
        return new LogEnd(segment.baseOffset(), segment, 0, Digests.NONE);
    }
}
