package io.splashdam.streams.engine.operator;

/**
 * Represents an operator that may hold records back and forward them later, for example because an asynchronous call
 * has not completed. It adds these records to the {@link WaitingRecords}.
 *
 * <p>Owned by the task's thread.
 */
public interface DeferringOperator extends Operator {
    /**
     * Forwards the held records that are ready. Called between records.
     *
     * @return true if records were forwarded
     * @throws OperatorFailure if a downstream operator, or the user's code in it, throws an exception
     */
    boolean forwardReady();

    /** Returns true if the operator holds no records. */
    boolean isIdle();

    /** Returns true if the operator cannot accept more records for now. */
    boolean isFull();

    /**
     * Returns the time at which {@link #forwardReady} must be called even if the thread has not been woken up, in terms
     * of {@link TaskThread#nowMs}. {@code Long.MAX_VALUE} means never.
     */
    long nextDueMs();
}
