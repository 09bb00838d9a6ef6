package io.splashdam.streams;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes how far a store is behind its changelog. Immutable. */
public class LagInfo {
    private final long currentOffsetPosition;
    private final long endOffsetPosition;

    /** Creates an instance. */
    public LagInfo(long currentOffsetPosition, long endOffsetPosition) {
        this.currentOffsetPosition = currentOffsetPosition;
        this.endOffsetPosition = endOffsetPosition;
    }

    /** Returns the difference of the offsets, which is at least 0. */
    public long offsetLag() {
        return Math.max(0, endOffsetPosition - currentOffsetPosition);
    }

    /** Returns the offset up to which the store has been restored. */
    public long currentOffsetPosition() {
        return currentOffsetPosition;
    }

    /** Returns the end offset of the changelog. */
    public long endOffsetPosition() {
        return endOffsetPosition;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LagInfo that
                && currentOffsetPosition == that.currentOffsetPosition
                && endOffsetPosition == that.endOffsetPosition;
    }

    @Override
    public int hashCode() {
        return Objects.hash(currentOffsetPosition, endOffsetPosition);
    }

    @Override
    public String toString() {
        return "LagInfo{currentOffsetPosition=" + currentOffsetPosition + ", endOffsetPosition=" + endOffsetPosition
                + "}";
    }
}
