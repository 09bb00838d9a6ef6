package io.splashdam.broker.coordinator;

/** Receives the content of one partition of an internal topic, in log order. */
@FunctionalInterface
public interface LogReplay {
    /** Receives a record that belongs to no transaction. */
    void onRecord(CoordinatorRecord record);

    /** Receives a record of a transaction. It takes effect only if the producer's transaction commits. */
    default void onPendingRecord(CoordinatorRecord record, long producerId, short epoch) {
        onRecord(record);
    }

    /** Receives the marker that commits or aborts a producer's transaction. */
    default void onEndMarker(long producerId, short epoch, boolean isCommit) {}
}
