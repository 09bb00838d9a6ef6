package io.splashdam.broker.coordinator.transaction;

import org.jspecify.annotations.Nullable;

/** Describes the state of a transaction. The ordinals are Kafka's ids, which are also stored in the log. */
public enum TransactionState {
    /** The producer was initialized and has no transaction yet. */
    EMPTY("Empty"),
    /** A transaction is open: partitions were added and may contain its records. */
    ONGOING("Ongoing"),
    /** The transaction will be committed. Its markers are being written. */
    PREPARE_COMMIT("PrepareCommit"),
    /** The transaction will be aborted. Its markers are being written. */
    PREPARE_ABORT("PrepareAbort"),
    /** The transaction was committed, and all markers are written. */
    COMPLETE_COMMIT("CompleteCommit"),
    /** The transaction was aborted, and all markers are written. */
    COMPLETE_ABORT("CompleteAbort"),
    /** Not used by this broker. Kafka uses it for transactional ids that are being removed. */
    DEAD("Dead"),
    /** Not used by this broker. Kafka uses it shortly before it aborts a transaction to fence the producer. */
    PREPARE_EPOCH_FENCE("PrepareEpochFence");

    private final String kafkaName;

    TransactionState(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** Returns the name that Kafka's tools show. */
    public String kafkaName() {
        return kafkaName;
    }

    byte id() {
        return (byte) ordinal();
    }

    static TransactionState of(byte id) {
        TransactionState[] all = values();
        if (id < 0 || id >= all.length) {
            throw new IllegalArgumentException("Expected a transaction state from 0 to 7, but it is " + id);
        }
        return all[id];
    }

    /** Returns the state with this name, or null if there is none. */
    public static @Nullable TransactionState of(String kafkaName) {
        for (TransactionState state : values()) {
            if (state.kafkaName.equals(kafkaName)) {
                return state;
            }
        }
        return null;
    }

    /** Returns whether the outcome is decided and markers are being written. */
    boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Returns whether no transaction is open. */
    boolean isIdle() {
        return this == EMPTY || this == COMPLETE_COMMIT || this == COMPLETE_ABORT;
    }
}
