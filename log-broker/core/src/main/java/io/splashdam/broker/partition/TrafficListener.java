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
}
