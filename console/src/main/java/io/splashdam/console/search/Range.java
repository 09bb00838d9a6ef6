package io.splashdam.console.search;

import java.util.ArrayDeque;
import java.util.Deque;

/** Holds the offsets of a partition that remain to be searched. Owned by one request. */
final class Range {
    static final int FIRST_SPAN = 128;
    static final int MAX_SPAN = 1 << 24;

    final int partition;
    final long from;
    long to;

    /** The timestamp near {@link #to}, by which the partitions are merged. */
    long timestampMs = Long.MAX_VALUE;

    /** The number of offsets in the next window. */
    int span = FIRST_SPAN;

    /** What has been read below {@link #to}, newest first. It is not part of the cursor. */
    Deque<Window.Run> runs = new ArrayDeque<>(0);

    Range(int partition, long from, long to) {
        this.partition = partition;
        this.from = from;
        this.to = to;
    }
}
