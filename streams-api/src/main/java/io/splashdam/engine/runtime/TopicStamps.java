package io.splashdam.engine.runtime;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.task.CommitMetadata;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Stamps the metadata of an offset with the id of its topic. Offsets are committed by the name of the topic, so one
 * that is committed shortly after the topic was created again would otherwise skip records of the new topic (ADR 62).
 *
 * <p>The name of a stamp depends on the cluster, the partition and the offset. A stamp therefore has no effect where
 * MirrorMaker or Kafka Streams has copied it to. Owned by one thread.
 */
final class TopicStamps {
    private static final int UUID_CHARS = 36;

    private final LogClient logClient;
    private final Map<String, Stamp> byTopic = new HashMap<>();

    private record Stamp(int cluster, long topicId) {
        String name(TopicPartition partition, long offset) {
            int place = 31 * (31 * cluster + partition.topic().hashCode()) + partition.partition();
            return DownstreamTimes.PREFIX + Integer.toHexString(place) + ":" + offset;
        }
    }

    TopicStamps(LogClient logClient) {
        this.logClient = logClient;
    }

    /** Reads the id of a topic before its first record is read. Later calls have no effect. */
    void remember(String topic) {
        byTopic.computeIfAbsent(topic, this::read);
    }

    CommitMetadata add(TopicPartition partition, long offset, CommitMetadata metadata) {
        Stamp stamp = byTopic.get(partition.topic());
        if (stamp == null || stamp.topicId() == 0) {
            return metadata;
        }
        Map<String, Long> entries = new TreeMap<>(metadata.emittedMs());
        entries.put(stamp.name(partition, offset), stamp.topicId());
        return new CommitMetadata(metadata.partitionTimeMs(), entries);
    }

    /** Returns true if a committed offset was read from an earlier topic with the same name. */
    boolean isOfEarlierTopic(TopicPartition partition, long offset, CommitMetadata metadata) {
        Stamp stamp = byTopic.computeIfAbsent(partition.topic(), this::read);
        Long committed = metadata.emittedMs().get(stamp.name(partition, offset));
        return committed != null && stamp.topicId() != 0 && committed != stamp.topicId();
    }

    private Stamp read(String topic) {
        return new Stamp(logClient.logId().hashCode(), lowerHalf(logClient.topicId(topic)));
    }

    /** An embedded log and Kafka's clients write the same id in different formats. An unknown id gives 0. */
    private static long lowerHalf(String id) {
        if (id.length() == UUID_CHARS) {
            return UUID.fromString(id).getLeastSignificantBits();
        }
        return id.isEmpty()
                ? 0
                : ByteBuffer.wrap(Base64.getUrlDecoder().decode(id)).getLong(Long.BYTES);
    }
}
