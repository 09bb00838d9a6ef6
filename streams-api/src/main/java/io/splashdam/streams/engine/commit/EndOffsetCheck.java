package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks whether a group has processed and committed all records that existed when this object was created. This
 * includes records of transactions that were still open, because a producer may learn of its commit before the records
 * become readable. Owned by the calling thread.
 */
public final class EndOffsetCheck {
    private final String group;
    private final LogClient logClient;
    private final Map<TopicPartition, Long> ends;

    /** Reads the current log end offsets of all partitions of the topics. */
    public EndOffsetCheck(String group, Collection<String> topics, LogClient logClient) {
        this.group = group;
        this.logClient = logClient;
        Set<TopicPartition> partitions = new HashSet<>();
        for (String topic : topics) {
            for (int i = logClient.partitionCount(topic) - 1; i >= 0; i--) {
                partitions.add(new TopicPartition(topic, i));
            }
        }
        ends = logClient.logEndOffsets(partitions);
    }

    public Set<TopicPartition> partitions() {
        return ends.keySet();
    }

    /** Returns true if the topics have never had a record. */
    public boolean isEmpty() {
        return ends.values().stream().allMatch(end -> end == 0);
    }

    /** Returns true if no record has been written between this check and another one. */
    public boolean hasSameEnds(EndOffsetCheck other) {
        return ends.equals(other.ends);
    }

    /** Returns true if the group has committed all these records. */
    public boolean isCommitted() {
        Map<TopicPartition, Long> committed = logClient.latestCommittedOffsets(group);
        return partitions().stream().allMatch(partition -> isReached(partition, committed));
    }

    public boolean isReached(TopicPartition partition, Map<TopicPartition, Long> committed) {
        long end = Objects.requireNonNull(ends.get(partition));
        Long offset = committed.get(partition);
        if (offset == null) {
            return end <= logClient.beginningOffset(partition);
        }
        // An offset beyond the end of the log has yet to be reset.
        return offset == end || (offset > end && (logClient.hasInputLimit() || offset <= logEndOffset(partition)));
    }

    private long logEndOffset(TopicPartition partition) {
        return logClient.logEndOffsets(Set.of(partition)).getOrDefault(partition, 0L);
    }
}
