package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.Map;

/** The result of a commit whose response was lost. It is determined from the offsets that the group has afterwards. */
enum CommitOutcome {
    /** The group has the offsets of the commit. */
    COMMITTED,

    /** The group has other offsets, so the transaction was aborted. */
    ABORTED;

    /**
     * Compares the offsets of a commit with those of the group.
     *
     * @param wanted the offsets that the commit was to write; not empty, and different from those that were committed
     *     before
     * @param found the committed offsets of the group, read when no transaction was pending. A partition without an
     *     offset counts as not committed.
     */
    static CommitOutcome of(Map<TopicPartition, Long> wanted, Map<TopicPartition, Long> found) {
        for (Map.Entry<TopicPartition, Long> offset : wanted.entrySet()) {
            if (!offset.getValue().equals(found.get(offset.getKey()))) {
                return ABORTED;
            }
        }
        return COMMITTED;
    }
}
