package io.splashdam.broker.partition;

/**
 * Counts the records that are appended to a partition and read from it. Called once per group of batches; must return
 * quickly.
 */
public interface TrafficListener {
    /** Ignores all calls. */
    TrafficListener NONE = new TrafficListener() {
        @Override
        public void onAppended(long records, long bytes) {}

        @Override
        public void onRead(long bytes) {}
    };

    /** Called on the flush thread when records are durable, before they are acknowledged. */
    void onAppended(long records, long bytes);

    /** Called on any thread when records are sent to a consumer. */
    void onRead(long bytes);

    /** Called on any thread when a Produce request names the partition. */
    default void onProduceRequest() {}

    /** Called on any thread when the records of such a request are rejected. */
    default void onProduceFailed() {}

    /** Called on any thread when a Fetch request of a consumer or follower is answered. */
    default void onFetchRequest(boolean isFailed) {}
}
