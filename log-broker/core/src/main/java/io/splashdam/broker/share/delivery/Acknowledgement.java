package io.splashdam.broker.share.delivery;

import java.util.List;

/**
 * Holds what a member says about consecutive records.
 *
 * @param types one type for all offsets, or one for each offset
 */
public record Acknowledgement(OffsetRange offsets, List<AcknowledgeType> types) {
    AcknowledgeType typeOf(long offset) {
        return types.get(types.size() == 1 ? 0 : (int) (offset - offsets.first()));
    }

    /** Returns the offsets from {@code first} on that have the same type as {@code first}. */
    OffsetRange sameTypeFrom(long first) {
        long last = types.size() == 1 ? offsets.last() : first;
        while (last < offsets.last() && typeOf(last + 1) == typeOf(first)) {
            last++;
        }
        return new OffsetRange(first, last);
    }
}
