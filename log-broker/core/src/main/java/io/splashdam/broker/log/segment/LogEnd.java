package io.splashdam.broker.log.segment;

/**
 * Describes the end of a log: the log end offset, and the segment and position where the next batch will be written.
 * Immutable, so that readers see values that belong together.
 */
public record LogEnd(long offset, Segment segment, int position) {}
