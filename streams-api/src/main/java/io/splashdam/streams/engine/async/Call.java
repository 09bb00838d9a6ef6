package io.splashdam.streams.engine.async;

import io.splashdam.streams.engine.async.CallOrder.QueuedCall;
import io.splashdam.streams.engine.metrics.CallMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.kstream.AsyncCall;
import java.util.Objects;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Holds a record during its call, with the context that is needed to forward the result later.
 *
 * <p>Owned by the task's thread.
 */
final class Call implements CallMeter.OpenCall {
    final @Nullable Object key;
    final @Nullable Object value;

    private final Row row;
    private final boolean isAwaited;

    private @Nullable QueuedCall<Call> place;
    final WaitingRecords.Entry entry;

    // The running attempt, or the last one.
    @Nullable
    Attempt attempt;

    long retryMs;
    long beganMs;
    int attempts;

    /** True if a commit has to wait for this call. */
    boolean isUnstorable;

    /** True when only the order of the records can still delay the result. */
    boolean isFinished;

    @Nullable
    Object result;

    @Nullable
    RuntimeException failure;

    /** Copies a row, and adds it to the waiting records. */
    Call(Row in, WaitingRecords.Place among) {
        Origin origin = in.origin();
        this.key = in.key().get();
        this.value = in.value().get();

        this.row = new Row(
                in.key().copy(),
                Field.of(value),
                in.timestampMs(),
                in.headers(),
                origin == null ? null : origin.copy());
        this.isAwaited = among.isOrdered();
        this.entry = among.add(row);
    }

    void at(QueuedCall<Call> in) {
        place = in;
    }

    QueuedCall<Call> place() {
        QueuedCall<Call> in = place;
        if (in == null) {
            throw new IllegalStateException("Expected a call to have a place in the order, but it has none");
        }
        return in;
    }

    AsyncCall toAsyncCall() {
        Origin origin = row.origin();
        return new AsyncCall(
                origin == null ? "" : origin.topic(),
                origin == null ? -1 : origin.partition().partition(),
                // Several records that a table has held may have the same position, which therefore identifies none.
                origin == null || !origin.hasRecord() ? Origin.NO_OFFSET : origin.offset(),
                Objects.requireNonNullElse(origin == null ? null : origin.id(), ""),
                row.timestampMs(),
                new RecordHeaders(row.headers()),
                attempts);
    }

    @Override
    public long beganMs() {
        return beganMs;
    }

    /** Keys and values may be confidential. */
    @Override
    public String describe() {
        Origin origin = row.origin();
        String id = origin == null ? null : origin.id();
        return (id != null ? id : "a record with the timestamp " + row.timestampMs()) + ", attempt " + attempts
                + (isAwaited ? "; all later records wait for it, because a later operator observes their order" : "");
    }

    /** Returns the record as it has arrived. */
    Row input() {
        return row;
    }

    /** Returns the record with the result of the call. */
    Row output() {
        return row.withValue(result);
    }
}
