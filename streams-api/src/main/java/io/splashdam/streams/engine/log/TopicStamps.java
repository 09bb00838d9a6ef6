package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stamps the metadata of an offset with the id of its topic. Offsets are committed by the name of the topic, so one
 * that is committed shortly after the topic was created again would otherwise skip records of the new topic
 * (docs/internals/design/commits.md).
 *
 * <p>The name of a stamp depends on the cluster, the partition and the offset. A stamp therefore has no effect where
 * MirrorMaker or Kafka Streams has copied it to. Owned by one thread.
 */
public final class TopicStamps {
    private static final Logger log = LoggerFactory.getLogger(TopicStamps.class);

    private final LogClient logClient;
    private final Map<String, Stamp> byTopic = new HashMap<>();

    private record Stamp(int cluster, long topicId) {
        String name(TopicPartition partition, long offset) {
            int place = 31 * (31 * cluster + partition.topic().hashCode()) + partition.partition();
            return DownstreamTimes.PREFIX + Integer.toHexString(place) + ":" + offset;
        }
    }

    /** Creates an object that knows no topic yet. */
    public TopicStamps(LogClient logClient) {
        this.logClient = logClient;
    }

    /** Returns true if an entry of the metadata has the name of a stamp. */
    public static boolean isStamp(String entry) {
        return entry.startsWith(DownstreamTimes.PREFIX) && entry.contains(":");
    }

    /** Reads the id of a topic before its first record is read. Later calls have no effect. */
    public void remember(String topic) {
        byTopic.computeIfAbsent(topic, this::read);
    }

    public CommitMetadata add(TopicPartition partition, long offset, CommitMetadata metadata) {
        Stamp stamp = byTopic.get(partition.topic());
        if (stamp == null || stamp.topicId() == 0) {
            return metadata;
        }
        return metadata.with(stamp.name(partition, offset), stamp.topicId());
    }

    /** Returns the committed offsets of a group, except those that were read from an earlier topic with the same name. */
    public Map<TopicPartition, Long> valid(String group, Map<TopicPartition, Long> committed) {
        Map<TopicPartition, Long> valid = new HashMap<>(committed);
        logClient.committedMetadata(group, committed.keySet()).forEach((partition, metadata) -> {
            if (isOfEarlierTopic(partition, valid.getOrDefault(partition, 0L), CommitMetadata.decode(metadata))) {
                log.warn(
                        "{}: offset {} belongs to an earlier topic with this name", partition, valid.remove(partition));
            }
        });
        return valid;
    }

    private boolean isOfEarlierTopic(TopicPartition partition, long offset, CommitMetadata metadata) {
        Stamp stamp = byTopic.computeIfAbsent(partition.topic(), this::read);
        Long committed = metadata.emittedMs().get(stamp.name(partition, offset));
        return committed != null && stamp.topicId() != 0 && committed != stamp.topicId();
    }

    /** An unknown id gives 0. */
    private Stamp read(String topic) {
        String id = logClient.topicId(topic);
        return new Stamp(
                logClient.logId().hashCode(),
                id.isEmpty() ? 0 : UUID.fromString(id).getLeastSignificantBits());
    }
}
