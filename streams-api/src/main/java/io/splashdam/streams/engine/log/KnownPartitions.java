package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.StartFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in a compacted topic for which partitions a group has committed offsets. A partition whose offset has expired
 * or has been deleted can thus be told from a new one (docs/internals/design/retention.md).
 *
 * <pre>
 *   key: &#64;offset GROUP TOPIC-PARTITION      value: the id of the topic
 * </pre>
 *
 * <p>Owned by one thread.
 */
public final class KnownPartitions {
    /** Begins the keys of the records. */
    public static final String PREFIX = "@offset ";

    private static final Logger log = LoggerFactory.getLogger(KnownPartitions.class);

    private final LogClient logClient;
    private final String group;
    private final String topic;
    private final Set<TopicPartition> seen = new HashSet<>();
    private @Nullable Map<String, String> recorded;
    private boolean hasWarned;

    /** @param topic the compacted topic, which need not exist */
    public KnownPartitions(LogClient logClient, String group, String topic) {
        this.logClient = logClient;
        this.group = group;
        this.topic = topic;
    }

    /**
     * Describes a group that has read a partition.
     *
     * @param topicId the id that the topic had
     * @param entryTopic the compacted topic that has the record
     */
    public record Reader(String group, TopicPartition partition, String topicId, String entryTopic) {
        /** Lets {@link #expectNew} fail for the present topic too, because it has the records that the group has read. */
        public void requireOffset(LogClient logClient, long nowMs) {
            new KnownPartitions(logClient, group, entryTopic).onCommitted(Set.of(partition), nowMs);
        }
    }

    /** Returns the applications and sinks that have read a deleted topic with this name, and not yet the present one. */
    public static List<Reader> readersOfEarlierTopic(LogClient logClient, String name) {
        Pattern ofTopic = Pattern.compile(Pattern.quote(PREFIX) + "(.+) " + Pattern.quote(name) + "-(\\d+)");
        String presentId = logClient.topicId(name);
        List<Reader> readers = new ArrayList<>();
        for (String topic : logClient.topics()) {
            if (topic.endsWith(EngineConfig.definitionsTopic("")) || topic.endsWith(CompactedTopic.PIPELINE_SUFFIX)) {
                CompactedTopic.read(logClient, topic).forEach((key, topicId) -> {
                    Matcher entry = ofTopic.matcher(key);
                    if (entry.matches() && !topicId.equals(presentId)) {
                        var partition = new TopicPartition(name, Integer.parseInt(entry.group(2)));
                        readers.add(new Reader(entry.group(1), partition, topicId, topic));
                    }
                });
            }
        }
        return readers;
    }

    /**
     * Checks that a partition without an offset has never had one, or has never had a record.
     *
     * @param toStartOver tells the user how to process everything again
     * @throws StartFailure if the offset has been lost
     */
    public void expectNew(TopicPartition partition, String toStartOver) {
        if (hasRead(partition) && logClient.endOffset(partition) > 0) {
            throw new StartFailure("Group " + group + " has no committed offset for " + partition
                    + ", which it has read before. The offset has expired or was deleted."
                    + " Set it to the first unprocessed record with `splashdam groups --reset-offsets --group "
                    + group + " --topic " + partition.topic() + ":" + partition.partition()
                    + " --to-offset N --execute`. " + toStartOver);
        }
    }

    /** Returns true if the group has ever had an offset for the present topic of a partition. */
    public boolean hasRead(TopicPartition partition) {
        String topicId = recorded().get(key(partition));
        return topicId != null && topicId.equals(logClient.topicId(partition.topic()));
    }

    /** Called after offsets have been committed. If the records cannot be written, the next start writes them. */
    public void onCommitted(Set<TopicPartition> partitions, long nowMs) {
        if (!seen.addAll(partitions)) {
            return;
        }
        try {
            Map<String, String> topicIds = new HashMap<>();
            Map<String, String> added = new HashMap<>();
            partitions.forEach(
                    each -> added.put(key(each), topicIds.computeIfAbsent(each.topic(), logClient::topicId)));
            added.entrySet()
                    .removeIf(each -> each.getValue().isEmpty()
                            || each.getValue().equals(recorded().get(each.getKey())));
            // An instance that has stopped while this one was starting may have left a copy, which is outdated now.
            if (!recorded().getOrDefault(OffsetCopy.sealKey(group), "").isEmpty()) {
                added.put(OffsetCopy.sealKey(group), "");
            }
            if (!added.isEmpty()) {
                CompactedTopic.write(logClient, group, topic, added, nowMs);
                recorded().putAll(added);
            }
        } catch (LogAccessFailure | CommitFailure e) {
            warn(e);
        }
    }

    private String key(TopicPartition partition) {
        return PREFIX + group + " " + partition;
    }

    /** An application without the permission for the topic must still run. */
    private Map<String, String> recorded() {
        if (recorded == null) {
            try {
                recorded = logClient.topics().contains(topic) ? CompactedTopic.read(logClient, topic) : new HashMap<>();
            } catch (LogAccessFailure e) {
                if (LogAccessFailure.isTimeout(e)) {
                    throw e;
                }
                warn(e);
                recorded = new HashMap<>();
            }
        }
        return recorded;
    }

    private void warn(RuntimeException cause) {
        if (!hasWarned) {
            log.warn(
                    "Group {} cannot use topic {}, so a loss of its offsets may go unnoticed: {}",
                    group,
                    topic,
                    cause.getMessage());
        }
        hasWarned = true;
    }
}
