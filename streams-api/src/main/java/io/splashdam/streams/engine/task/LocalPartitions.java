package io.splashdam.streams.engine.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.plan.order.Delivery;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds the in-memory partitions of a stream thread, and knows which of them have records. Owned by that thread. */
public final class LocalPartitions {
    private static final int FULL_BYTES = 1 << 20;

    /** Limits the queued records that one record may cause. Their arrays are copied while they grow. */
    private static final long MAX_QUEUED_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 8, 1 << 30);

    private final Map<String, List<LocalPartition>> byTopic = new HashMap<>();
    private final List<LocalPartition> upstreamFirst = new ArrayList<>();
    private final Set<Sequencer> sequencers = new LinkedHashSet<>();
    private final BitSet filled = new BitSet();
    private int count;
    private long bytes;
    private long queuedBytes;

    /**
     * Creates the partitions of a repartition topic. Upstream topics must be added first.
     *
     * @param topicInLog the name that the topic would have in the log
     */
    public void add(String topic, String topicInLog, int partitions, Delivery allowed) {
        // Several tasks would displace each other's entries from the processor's cache with each record.
        Delivery delivery = allowed == Delivery.ANY && partitions > 1 ? Delivery.IN_BATCHES : allowed;
        List<LocalPartition> added = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            added.add(new LocalPartition(this, upstreamFirst.size() + i, new TopicPartition(topicInLog, i), delivery));
        }
        upstreamFirst.addAll(added);
        byTopic.put(topic, added);
    }

    /** Returns the partitions of a topic, or null if it is a topic of the log. */
    public @Nullable List<LocalPartition> of(String topic) {
        return byTopic.get(topic);
    }

    void addSequencer(Sequencer sequencer) {
        sequencers.add(sequencer);
    }

    /** @throws IllegalStateException if the records are too large. Delivering some of them early would change results */
    void onQueued(String topic, long addedBytes, boolean isFirst) {
        queuedBytes = (isFirst ? 0 : queuedBytes) + addedBytes;
        if (queuedBytes > MAX_QUEUED_BYTES) {
            throw new IllegalStateException("this record causes more than " + MAX_QUEUED_BYTES
                    + " bytes that wait for their turn in " + topic
                    + ". The limit is an eighth of the heap, and at most"
                    + " 1 GB. Increase -Xmx, or set processing.order=arrival");
        }
    }

    void onFilled(int index) {
        filled.set(index);
    }

    void onAdded(long addedBytes) {
        count++;
        bytes += addedBytes;
    }

    /** Returns the number of records that have been added since the last {@link #drain}. */
    public int count() {
        return count;
    }

    /** Returns true if the records are so many or so large that they should be delivered. */
    public boolean isFull(int maxRecords) {
        return count >= maxRecords || bytes > FULL_BYTES;
    }

    /**
     * Delivers all records, including those that their readers add.
     *
     * @throws io.splashdam.streams.engine.operator.OperatorFailure if the user's code throws an exception
     */
    public void drain() {
        do {
            // The search begins at 0 each time, because the responses of a foreign-key join flow back upstream.
            for (int index = filled.nextSetBit(0); index >= 0; index = filled.nextSetBit(0)) {
                filled.clear(index);
                upstreamFirst.get(index).deliver();
            }
            if (!sequencers.isEmpty()) {
                sequencers.forEach(Sequencer::finish);
            }
        } while (!filled.isEmpty());
        count = 0;
        bytes = 0;
    }
}
