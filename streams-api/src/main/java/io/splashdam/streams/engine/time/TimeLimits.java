package io.splashdam.streams.engine.time;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives the operators of a replay the event times that those of another version have reached (docs/internals/design/preview.md). Thread-safe. */
public interface TimeLimits {
    TimeLimits UNLIMITED = (stores, task) -> null;

    /**
     * Holds the time that an operator must not pass.
     *
     * @param followsRecords true if nothing has held the other operator back. A newer record is then one that it never got, and raises the limit
     * @param isOfSameInput true if the other operator has the same input, which has therefore been read up to this time
     */
    record Limit(long timeMs, boolean followsRecords, boolean isOfSameInput) {}

    /** Returns the limit of the operator with these stored names of stores, or null if it has none. */
    @Nullable
    Limit of(List<String> stores, int task);
}
