package io.splashdam.streams.engine.topology;

/**
 * Chooses the partition of each record that a sink writes. The graph only stores it; the package {@code operator} knows
 * how to call it.
 */
public interface SinkPartitioner {
    /** Returns false if the partition depends only on the key. */
    default boolean getsValues() {
        return true;
    }

    /** Returns true for a {@code StreamPartitioner}. */
    default boolean isOfApplication() {
        return false;
    }
}
