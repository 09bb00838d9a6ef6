package io.splashdam.broker.coordinator;

/** Describes how a batch of an internal topic belongs to a producer's transaction. */
public sealed interface TransactionWrite {
    /** Returns the id of the transaction's producer. */
    long producerId();

    /** Returns the epoch of the transaction's producer. */
    short epoch();

    /** The batch contains records that take effect when the transaction commits. */
    record Pending(long producerId, short epoch) implements TransactionWrite {}

    /**
     * The batch and the marker that commits it are part of an atomic write, which is written completely or not at all.
     */
    record Atomic(long producerId, short epoch, AtomicWrite write) implements TransactionWrite {}

    /**
     * The batch is the marker that ends the transaction in this partition. It has no records.
     *
     * @param isVersion2 whether the marker's epoch is one higher than the epoch of the transaction's batches (KIP-890)
     */
    record EndMarker(long producerId, short epoch, boolean isCommit, int coordinatorEpoch, boolean isVersion2)
            implements TransactionWrite {}
}
