package io.splashdam.console.report;

/**
 * Describes the beginning of what a group has not read.
 *
 * @param firstOffset the offset of the first record that is neither a transaction marker nor aborted, or {@code nextOffset}
 * @param timestampMs its timestamp, or -1
 * @param records the number of such records before {@code nextOffset}
 * @param nextOffset how far the log was read
 */
public record Backlog(long firstOffset, long timestampMs, long records, long nextOffset) {}
