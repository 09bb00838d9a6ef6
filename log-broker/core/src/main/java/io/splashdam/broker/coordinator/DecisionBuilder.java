package io.splashdam.broker.coordinator;

import java.util.ArrayList;
import java.util.List;

/** Collects the records and responses that one request or timer decides. Used once, by the coordinator's thread. */
public final class DecisionBuilder {
    private final ClockReading now;
    private final List<CoordinatorRecord> records = new ArrayList<>(1);
    private final List<Completion<?>> completions = new ArrayList<>(1);

    /** Starts an empty decision that is made at the given time. */
    public DecisionBuilder(ClockReading now) {
        this.now = now;
    }

    /** Returns the time at which the decision is made. */
    public ClockReading now() {
        return now;
    }

    /** Returns {@link ClockReading#nowMs} for the time of the decision. */
    public long nowMs() {
        return now.nowMs();
    }

    /** Adds a record to append. */
    public void append(CoordinatorRecord record) {
        records.add(record);
    }

    /** Adds the response to a request. */
    public <R> void respond(PendingRequest<R> pendingRequest, R response) {
        completions.add(new Completion<>(pendingRequest, response));
    }

    /** Returns the number of records that have been added so far. */
    public int recordCount() {
        return records.size();
    }

    /** Returns the decision as part of a transaction, or with the marker that ends one. */
    public Decision decision(TransactionWrite transaction) {
        return new Decision(records, completions, List.of(), transaction);
    }

    /** Returns the decision, which belongs to no transaction. */
    public Decision decision() {
        return records.isEmpty() && completions.isEmpty() ? Decision.EMPTY : new Decision(records, completions);
    }
}
