package io.splashdam.console.read;

import io.splashdam.broker.record.RecordView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reads the records of a topic. Methods throw {@link UnavailableException} if a partition has no usable leader. */
public interface TopicReader {
    /** Receives records and gaps in the order of their offsets. */
    interface Visitor {
        /** Receives a record, which is only valid during the call. */
        void onRecord(RecordView record, Outcome outcome);

        /** Receives offsets that cannot be read. Unless they were deleted, the default ends the read. */
        default void onGap(Gap gap) {
            if (!gap.reason().equals(Gap.DELETED)) {
                throw new UnavailableException(gap.reason());
            }
        }

        /** Returns whether the read ends before the next batch. */
        default boolean isFull() {
            return false;
        }
    }

    /** Returns the log start offset. */
    long start(int partition);

    /** Returns the high watermark. */
    long end(int partition);

    /** Returns the last stable offset. */
    long stableEnd(int partition);

    /** Returns the first offset with this timestamp or a later one, or -1 if there is none. */
    long offsetForTime(int partition, long timestampMs);

    /** Visits the offsets from {@code from} to before {@code to}. Returns the first one that was not visited. */
    long read(int partition, long from, long to, Visitor visitor);

    /** Converts the record at an offset. Returns null if there is none. */
    default <T> @Nullable T find(int partition, long offset, BiFunction<RecordView, Outcome, T> convert) {
        List<T> found = new ArrayList<>();
        if (offset >= 0 && offset < end(partition)) {
            read(partition, offset, offset + 1, (record, outcome) -> found.add(convert.apply(record, outcome)));
        }
        return found.isEmpty() ? null : found.get(0);
    }
}
