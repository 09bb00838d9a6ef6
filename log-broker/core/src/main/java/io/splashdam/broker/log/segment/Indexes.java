package io.splashdam.broker.log.segment;

/** Holds the indexes of a segment in memory. They are sparse, but the greatest timestamp is exact. */
final class Indexes {
    OffsetIndex offsets = new OffsetIndex();
    TimeIndex times = new TimeIndex();
    volatile long maxTimestampMs = Segment.NO_TIMESTAMP;
    volatile long maxTimestampOffset = -1;
}
