package io.splashdam.server.wire;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents a Produce request (key 0, versions 3 to 13). Valid until its frame is released, because the records are
 * slices of it.
 *
 * @param version the version of the API
 * @param transactionalId null if the producer is not transactional
 * @param acks 0: no response; 1: respond when the leader has written the records; -1: respond when all in-sync replicas
 *     have
 * @param timeoutMs how long to wait for the in-sync replicas
 * @param partitions in the order of the request
 */
public record ProduceRequest(
        short version, @Nullable String transactionalId, short acks, int timeoutMs, List<ProducePartition> partitions) {
    /** First version that identifies topics by id instead of name. */
    static final short FIRST_WITH_TOPIC_IDS = 13;

    static final short FIRST_FLEXIBLE = 9;

    /**
     * Holds the record batches for one partition.
     *
     * @param topic the topic's name or id
     * @param partition the partition's index
     * @param records one or more batches that have not been validated; shares the frame's memory and may be modified in
     *     place; null if the client sent null
     */
    public record ProducePartition(
            RequestedTopic topic, int partition, @Nullable ByteBuffer records) {}
}
