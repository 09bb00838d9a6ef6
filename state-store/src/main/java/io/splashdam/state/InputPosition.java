package io.splashdam.state;

import java.util.Map;

/** Reports which input records a store reflects. Called by the thread that may read the store. */
public interface InputPosition {
    /** Returns the partition of the store. */
    int partition();

    /** Returns true if the store gets the records with its keys from all partitions of a topic. */
    default boolean readsAllPartitions(String topic) {
        return false;
    }

    /** Asks the log how far these topics have been processed. May be called by any thread. */
    default void refresh() {}

    /**
     * Returns the offsets of the last records by topic and partition. The store may also reflect later records. A
     * partition is missing if nothing is known about it.
     *
     * @param isCommitted true for the offsets that the committed entries reflect
     */
    Map<String, Map<Integer, Long>> offsets(boolean isCommitted);
}
