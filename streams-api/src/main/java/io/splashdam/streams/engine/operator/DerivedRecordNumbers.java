package io.splashdam.streams.engine.operator;

import org.jspecify.annotations.Nullable;

/**
 * Numbers the records that were derived from the same input record. The numbers are the same when the input is
 * processed again after a failure.
 *
 * <p>The numbers follow the order in which an operator receives the records. An operator that forwards records in
 * another order therefore has to give each of them an origin {@linkplain Origin#withNumber with its number}.
 *
 * <pre>
 *   offset 7 ─flatMap─► 0, 1, 2
 *            ─mapAsync─► in the order of completion: of 1, of 0, of 2
 *            ─flatMap─► 1-0, 1-1, 0-0, 0-1, 2-0, 2-1
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
public final class DerivedRecordNumbers {
    /** The number of the first derived record, which is often the only one. */
    public static final String FIRST = "0";

    private @Nullable Origin lastOrigin;
    private long lastOffset;
    private int last;

    /** Returns the number of the next record among those with the same input offset. */
    // A record that is retried has a new origin with the same offset, whose numbers begin at 0 again.
    @SuppressWarnings("ReferenceEquality")
    public String next(Row in) {
        Origin origin = in.origin();
        if (origin == null || !origin.hasRecord()) {
            return FIRST;
        }
        last = origin == lastOrigin && origin.offset() == lastOffset && lastOffset != Origin.NO_OFFSET ? last + 1 : 0;
        lastOffset = origin.offset();
        lastOrigin = origin;
        return origin.number().isEmpty() ? Integer.toString(last) : origin.number() + "-" + last;
    }
}
