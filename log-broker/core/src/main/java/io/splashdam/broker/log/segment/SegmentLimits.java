package io.splashdam.broker.log.segment;

/** Holds the settings that decide when a segment is full and a new one begins. */
public interface SegmentLimits {
    /** Returns {@code segment.bytes}. */
    int segmentBytes();

    /** Returns {@code segment.index.bytes}, the limit of each index file. */
    int segmentIndexBytes();

    /** Returns {@code segment.ms}, the age from which on a new segment begins. */
    long segmentMs();
}
