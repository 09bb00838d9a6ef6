package io.splashdam.console.read;

/** Lists what can be known about the transaction of a record. */
public enum Outcome {
    /** The record was written without a transaction. */
    NONE,
    COMMITTED,
    ABORTED,
    /** The record is not below the last stable offset: its own transaction or an earlier one is open. */
    OPEN;

    /** Returns whether the record is not, or not yet, a valid part of its topic. */
    public boolean isUncommitted() {
        return this == ABORTED || this == OPEN;
    }
}
