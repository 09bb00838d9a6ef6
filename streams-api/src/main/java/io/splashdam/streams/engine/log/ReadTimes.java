package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.EngineConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records up to which time an application has read all that was written to its compacted inputs. That tells the age of the unread
 * records, whose timestamps may be those of old events (docs/internals/design/retention.md). It keeps no state.
 *
 * <pre>
 *   key: &#64;offset APPLICATION read/TOPIC    value: the id of the topic, that time, a later time, and the end offsets at the later time
 * </pre>
 */
public record ReadTimes(LogClient logClient, String applicationId) {
    private static final Logger log = LoggerFactory.getLogger(ReadTimes.class);

    /** Advances the times of some topics, and returns them. A time is 0 or missing if it is unknown. */
    public Map<String, Long> advance(List<String> topics, Map<TopicPartition, Long> committed, long nowMs) {
        Map<String, Long> readMs = new HashMap<>();
        String definitions = EngineConfig.definitionsTopic(applicationId);
        try {
            Map<String, String> stored =
                    logClient.topics().contains(definitions) ? CompactedTopic.read(logClient, definitions) : Map.of();
            Map<String, String> changed = new HashMap<>();
            for (String topic : topics) {
                String key = KnownPartitions.PREFIX + applicationId + " read/" + topic;
                List<Long> entry = next(topic, stored.getOrDefault(key, "").split(" "), committed, nowMs);
                readMs.put(topic, entry.getFirst());
                changed.put(
                        key,
                        entry.stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(" ", logClient.topicId(topic) + " ", "")));
            }
            CompactedTopic.write(logClient, applicationId, definitions, changed, nowMs);
        } catch (LogAccessFailure | CommitFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            // An application without the permission for its definitions relies on the timestamps.
            log.debug("Application {} cannot record how far it has read: {}", applicationId, e.getMessage());
        }
        return readMs;
    }

    private List<Long> next(String topic, String[] fields, Map<TopicPartition, Long> committed, long nowMs) {
        List<Long> earlier = fields.length > 2 && fields[0].equals(logClient.topicId(topic))
                ? Stream.of(fields).skip(1).map(Long::valueOf).toList()
                : List.of(0L, 0L);
        List<Long> ends = earlier.subList(2, earlier.size());
        if (IntStream.range(0, ends.size())
                .anyMatch(number -> committed.getOrDefault(new TopicPartition(topic, number), 0L) < ends.get(number))) {
            return earlier;
        }
        List<TopicPartition> partitions = logClient.partitionsOf(topic);
        // A new reader has no row that an existing tombstone could delete.
        long readMs = partitions.stream().anyMatch(committed::containsKey) ? earlier.get(1) : nowMs;
        return Stream.concat(Stream.of(readMs, nowMs), partitions.stream().map(logClient::endOffset))
                .toList();
    }
}
