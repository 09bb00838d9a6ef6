package io.splashdam.connect.oracle;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The value of all records. Its key is a shop, and its timestamp is {@code at}. Events with the same id are equal. */
record Event(String id, Instant at, long cents) {
    Event withCents(long other) {
        return new Event(id, at, other);
    }

    /** Adds the cents of a table's row, if there is one. */
    Event plusRow(@Nullable Event row) {
        return row == null ? this : withCents(cents + row.cents);
    }

    /** Aggregates two events. The result does not depend on their order. */
    Event plus(Event other) {
        return new Event("", at.isAfter(other.at) ? at : other.at, cents + other.cents);
    }

    /** Joins two events, of which one may be missing. */
    static Event pair(@Nullable Event left, @Nullable Event right) {
        var none = new Event("", Instant.EPOCH, 0);
        Event first = left == null ? none : left;
        Event second = right == null ? none : right;
        Event sum = first.plus(second);
        return new Event(first.id + "/" + second.id, sum.at, sum.cents);
    }
}
