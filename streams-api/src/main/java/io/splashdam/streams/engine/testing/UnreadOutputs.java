package io.splashdam.streams.engine.testing;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks which records of the topology a test has not read yet. Owned by the test's thread. */
public final class UnreadOutputs {
    private static final BitSet NONE = new BitSet();

    private final MemoryLog log;
    private final Map<String, Integer> read = new HashMap<>();

    /** For each topic, the offsets of the records that the test has appended itself. */
    private final Map<String, BitSet> pipedIn = new HashMap<>();

    public UnreadOutputs(MemoryLog log) {
        this.log = log;
    }

    /** Notes that the next record that is appended to a topic comes from the test, and is therefore not an output. */
    public void skipNextAppended(String topic) {
        pipedIn.computeIfAbsent(topic, any -> new BitSet())
                .set(log.records(new TopicPartition(topic, 0)).size());
    }

    /** Returns the first unread record of a topic, or null. */
    public @Nullable StoredRecord peek(String topic) {
        List<StoredRecord> records = log.records(new TopicPartition(topic, 0));
        int next = pipedIn.getOrDefault(topic, NONE).nextClearBit(read.getOrDefault(topic, 0));
        read.put(topic, next);
        return next < records.size() ? records.get(next).withoutPosition() : null;
    }

    /** Returns the first unread record of a topic and marks it as read, or returns null. */
    public @Nullable StoredRecord take(String topic) {
        StoredRecord record = peek(topic);
        if (record != null) {
            read.merge(topic, 1, Integer::sum);
        }
        return record;
    }

    /** Returns the number of unread records of a topic. */
    public long count(String topic) {
        int from = read.getOrDefault(topic, 0);
        int end = log.records(new TopicPartition(topic, 0)).size();
        return end
                - from
                - pipedIn.getOrDefault(topic, NONE)
                        .get(from, Math.max(from, end))
                        .cardinality();
    }
}
