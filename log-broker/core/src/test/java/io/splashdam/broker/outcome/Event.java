package io.splashdam.broker.outcome;

/** Represents an observation of a client. All events of a run have a total order. */
public sealed interface Event {
    /** The outcome of a transaction as its producer knows it. */
    enum Outcome {
        COMMITTED,
        /** The transaction was aborted or rejected. None of its records may ever be read. */
        ABORTED,
        /** The response was lost. */
        UNKNOWN
    }

    /** @param owner increases with each producer that has initialized the transactional id */
    record Initialized(String transactionalId, long owner) implements Event {}

    record Began(String transaction, String transactionalId, long owner) implements Event {}

    /** A record is about to be sent. */
    record Wrote(String transaction, String partition, String value) implements Event {}

    /** An offset is about to be sent with the transaction. */
    record WroteOffset(String transaction, String group, String partition, long offset) implements Event {}

    /** The commit is about to be sent. */
    record CommitRequested(String transaction) implements Event {}

    record Completed(String transaction, Outcome outcome) implements Event {}

    /** A power loss may have removed the transaction, but only as a whole. */
    record MayBeLost(String transaction) implements Event {}

    /** A {@code read_committed} reader got a record. */
    record Read(String reader, String partition, long offset, String value) implements Event {}

    /** The committed offset of a group, fetched for the reader's complete scan. */
    record FoundOffset(String reader, String group, String partition, long offset) implements Event {}

    /** The reader has read all partitions from beginning to end while no write was in flight. */
    record Swept(String reader) implements Event {}

    record Stable(String partition, long lastStableOffset, long highWatermark) implements Event {}
}
