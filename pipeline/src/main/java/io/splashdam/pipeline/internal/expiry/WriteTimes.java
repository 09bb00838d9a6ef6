package io.splashdam.pipeline.internal.expiry;

import java.util.ArrayList;
import java.util.List;

/**
 * Records by when the records of a topic had been written. It is stored as JSON, so the names are part of the format.
 *
 * @param marks in the order of their times
 */
record WriteTimes(String topicId, List<Mark> marks) {
    /** The number of marks for one period of retention. With 8 days, a record stays for up to a day longer. */
    static final int MARKS_PER_RETENTION = 8;

    /** Says that the records before these offsets, one for each partition, had been written at this time. */
    record Mark(long timeMs, List<Long> endOffsets) {}

    /** Returns a copy with a mark for the present, if one is due, and without the marks that no longer decide anything. */
    WriteTimes with(Mark present, long retentionMs) {
        List<Mark> next = new ArrayList<>(marks);
        Mark last = marks.isEmpty() ? null : marks.getLast();
        if (last == null
                || (present.timeMs - last.timeMs >= retentionMs / MARKS_PER_RETENTION
                        && !present.endOffsets.equals(last.endOffsets))) {
            next.add(present);
        }
        while (next.size() > 1 && present.timeMs - next.get(1).timeMs >= retentionMs) {
            next.remove(0);
        }
        return new WriteTimes(topicId, next);
    }

    /** Returns the offsets before which all records are older than the retention. The list lacks partitions without such records. */
    List<Long> expiredBefore(long nowMs, long retentionMs) {
        return marks.stream()
                .filter(mark -> nowMs - mark.timeMs >= retentionMs)
                .reduce((earlier, later) -> later)
                .map(Mark::endOffsets)
                .orElse(List.of());
    }
}
