package io.splashdam.state;

import java.util.Map;

/** Reports which input records a store reflects. Called by the thread that may read the store. */
public interface InputPosition {
    /** Returns the partition of the store. */
    int partition();

    /**
     * Returns the offsets of the last records by topic and partition. The store may also reflect later records. A
     * partition is missing if nothing is known about it.
     *
     * @param isCommitted true for the offsets that the committed entries reflect
     */
    Map<String, Map<Integer, Long>> offsets(boolean isCommitted);
}
