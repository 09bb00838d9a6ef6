package io.splashdam.broker.share.delivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps offsets to their state, as sorted ranges that do not overlap. An offset without a range is available, and was
 * never delivered. Only a stored state has such offsets between its ranges.
 */
final class InFlightRanges {
    private final TreeMap<Long, InFlightRange> byFirstOffset = new TreeMap<>();

    /** Returns a view of all ranges, in the order of their offsets. */
    Collection<InFlightRange> all() {
        return byFirstOffset.values();
    }

    boolean isEmpty() {
        return byFirstOffset.isEmpty();
    }

    /** Returns the last offset that has a range, or -1 if there is none. */
    long lastOffset() {
        return isEmpty() ? -1 : byFirstOffset.lastEntry().getValue().offsets().last();
    }

    /** Returns the range that contains an offset, or null if there is none. */
    @Nullable
    InFlightRange at(long offset) {
        Map.Entry<Long, InFlightRange> floor = byFirstOffset.floorEntry(offset);
        return floor != null && floor.getValue().offsets().last() >= offset ? floor.getValue() : null;
    }

    /** Returns the first offset of the next range after an offset, or {@link Long#MAX_VALUE} if there is none. */
    long firstOffsetAfter(long offset) {
        return Objects.requireNonNullElse(byFirstOffset.higherKey(offset), Long.MAX_VALUE);
    }

    /** Returns a new list with the parts of the ranges that lie within {@code offsets}. */
    List<InFlightRange> within(OffsetRange offsets) {
        List<InFlightRange> parts = new ArrayList<>();
        InFlightRange first = at(offsets.first());
        long from = first == null ? offsets.first() : first.offsets().first();
        for (InFlightRange range :
                byFirstOffset.subMap(from, true, offsets.last(), true).values()) {
            parts.add(range.withOffsets(range.offsets().intersection(offsets)));
        }
        return parts;
    }

    /** Adds ranges for those of {@code offsets} that have none. */
    void cover(OffsetRange offsets) {
        long offset = offsets.first();
        while (offset <= offsets.last()) {
            InFlightRange range = at(offset);
            if (range == null) {
                long last = Math.min(offsets.last(), firstOffsetAfter(offset) - 1);
                range = InFlightRange.undelivered(new OffsetRange(offset, last));
                add(range);
            }
            offset = range.offsets().last() + 1;
        }
    }

    /** Sets the state of some offsets, and keeps that of all others. */
    void put(InFlightRange range) {
        OffsetRange offsets = range.offsets();
        splitBefore(offsets.first());
        splitBefore(offsets.last() + 1);
        byFirstOffset.subMap(offsets.first(), true, offsets.last(), true).clear();
        add(range);
        joinBefore(offsets.last() + 1);
        joinBefore(offsets.first());
    }

    void removeBefore(long offset) {
        splitBefore(offset);
        byFirstOffset.headMap(offset).clear();
    }

    private void splitBefore(long offset) {
        InFlightRange range = at(offset);
        if (range != null && range.offsets().first() < offset) {
            add(range.withOffsets(new OffsetRange(range.offsets().first(), offset - 1)));
            add(range.withOffsets(new OffsetRange(offset, range.offsets().last())));
        }
    }

    private void joinBefore(long offset) {
        InFlightRange before = at(offset - 1);
        InFlightRange after = byFirstOffset.get(offset);
        if (before != null && after != null && before.isContinuedBy(after)) {
            byFirstOffset.remove(offset);
            add(before.withOffsets(before.offsets().spanWith(after.offsets())));
        }
    }

    private void add(InFlightRange range) {
        byFirstOffset.put(range.offsets().first(), range);
    }
}
