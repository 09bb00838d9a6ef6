package io.splashdam.streams.query;

import org.jspecify.annotations.Nullable;

/**
 * Specifies the position that a store must have reached to answer a query. Each partition of a store is compared with
 * the offsets of the input partitions that have the same number. Thread-safe.
 */
public class PositionBound {
    private final Position position;

    private PositionBound(Position position) {
        this.position = position;
    }

    /** Returns a bound that every store satisfies. */
    public static PositionBound unbounded() {
        return new PositionBound(Position.emptyPosition());
    }

    /** Returns a bound with a copy of a position. */
    public static PositionBound at(Position position) {
        return new PositionBound(position.copy());
    }

    /** Returns true if every store satisfies the bound. */
    public boolean isUnbounded() {
        return position.isEmpty();
    }

    /** Returns the required position. */
    public Position position() {
        return position;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PositionBound that && position.equals(that.position);
    }

    /** Throws an {@link UnsupportedOperationException}, because the position is mutable. */
    @Override
    public int hashCode() {
        return position.hashCode();
    }

    @Override
    public String toString() {
        return "PositionBound{position=" + position + "}";
    }
}
