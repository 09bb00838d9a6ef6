package io.splashdam.server.wire;

import java.util.ArrayList;
import java.util.List;

/**
 * Decodes Produce requests by hand, because every produced record passes through here. Reads the frame once and copies
 * no records. Numbers in parentheses are sizes in bytes, brackets are arrays.
 *
 * <pre>
 *  transactional id · acks (2) · timeout (4) · [ topic name, from 13 id · [ partition (4) · records ] ]
 * </pre>
 */
final class ProduceRequestReader {
    /** Minimum size of a partition: its index and an empty records field. */
    private static final int LEAST_PARTITION_BYTES = 5;

    /** Minimum size of a topic: the length of its name and the number of its partitions. */
    private static final int LEAST_TOPIC_BYTES = 2;

    /** Partitions are decoded before they are authorized, and the largest frame has room for 17 million empty ones. */
    private static final int MAX_PARTITIONS = 100_000;

    private ProduceRequestReader() {}

    static ProduceRequest read(ByteBufReadable in, short version, HeapEstimate heap) {
        boolean isFlexible = version >= ProduceRequest.FIRST_FLEXIBLE;
        boolean isById = version >= ProduceRequest.FIRST_WITH_TOPIC_IDS;
        String transactionalId = in.nullableString(isFlexible);
        short acks = in.readShort();
        int timeoutMs = in.readInt();
        List<ProduceRequest.ProducePartition> partitions = new ArrayList<>(4);
        for (int topics = in.count(isFlexible, LEAST_TOPIC_BYTES); topics > 0; topics--) {
            RequestedTopic topic =
                    isById ? RequestedTopic.withId(in.uuid()) : RequestedTopic.named(in.string(isFlexible));
            int count = in.count(isFlexible, LEAST_PARTITION_BYTES);
            if (partitions.size() + count > MAX_PARTITIONS) {
                throw new MalformedRequestException("it has more than " + MAX_PARTITIONS + " partitions");
            }
            heap.addPartitions(topic, count);
            for (int left = count; left > 0; left--) {
                partitions.add(new ProduceRequest.ProducePartition(topic, in.readInt(), in.records(isFlexible)));
                in.skipTags(isFlexible);
            }
            in.skipTags(isFlexible);
        }
        in.skipTags(isFlexible);
        return new ProduceRequest(version, transactionalId, acks, timeoutMs, partitions);
    }
}
