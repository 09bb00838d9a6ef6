package io.splashdam.broker.coordinator;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of a request or timer: the records to append, and the responses and effects that depend on them.
 *
 * <p>The records are appended as one batch. When they and everything appended before them are committed, the effects
 * are run and the responses are sent, in this order. Each list may be empty.
 *
 * @param transaction the producer's transaction that the batch belongs to or ends; null if there is none
 */
public record Decision(
        List<CoordinatorRecord> records,
        List<Completion<?>> completions,
        List<Effect> effects,
        @Nullable TransactionWrite transaction) {
    /** Appends nothing and answers no request: the request waits, or no timer is due. */
    public static final Decision EMPTY = new Decision(List.of(), List.of());

    /** Creates a decision without effects that belongs to no transaction. */
    public Decision(List<CoordinatorRecord> records, List<Completion<?>> completions) {
        this(records, completions, List.of(), null);
    }

    /**
     * Returns a decision that answers one request and appends nothing. The response still waits until everything
     * appended before it is committed.
     */
    public static <R> Decision respond(PendingRequest<R> pendingRequest, R response) {
        return new Decision(List.of(), List.of(new Completion<>(pendingRequest, response)));
    }
}
