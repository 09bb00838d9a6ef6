package io.splashdam.broker.log.segment;

/** Holds the timestamp, offset and leader epoch of a record that was found by its timestamp. */
public record TimestampedOffset(long timestampMs, long offset, int leaderEpoch) {}
