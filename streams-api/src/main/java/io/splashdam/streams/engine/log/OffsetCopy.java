package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the offsets of a stopped group beside its {@link KnownPartitions}, because brokers of Apache Kafka
 * let them expire (docs/internals/design/retention.md). The copy exists only while nothing changes the offsets, and is
 * used only if the group has none.
 *
 * <pre>
 *   key: &#64;offset GROUP copy/TOPIC/PARTITION    value: TOPIC_ID OFFSET METADATA
 *   key: &#64;offset GROUP copy                    value: the id of the log, and a hash of the entries above
 * </pre>
 *
 * <p>Used by one thread at a time.
 */
public final class OffsetCopy {
    private static final Logger log = LoggerFactory.getLogger(OffsetCopy.class);

    private final LogClient logClient;
    private final String group;
    private final String work;
    private final String topic;

    /** Null until the topic has shown which brokers these are. */
    private @Nullable Boolean doOffsetsExpire;

    /**
     * @param work the name under which the readers show that they {@linkplain LogClient#hasInstances run}
     * @param topic the compacted topic, which need not exist
     */
    public OffsetCopy(LogClient logClient, String group, String work, String topic) {
        this.logClient = logClient;
        this.group = group;
        this.work = work;
        this.topic = topic;
        this.doOffsetsExpire = logClient.hasGroups() && logClient.host() == null ? null : Boolean.FALSE;
    }

    /** Returns the key without which the other entries of a group are void. */
    static String sealKey(String group) {
        return KnownPartitions.PREFIX + group + " copy";
    }

    /** Gives the group the offsets of the copy if it has none. Must precede each use of its offsets. */
    public void restore() {
        Map<String, String> entries = read();
        String seal = entries.remove(sealKey(group));
        if (seal == null || !seal.equals(seal(entries)) || hasOffsets()) {
            return;
        }
        Map<TopicPartition, Commit> commits = commits(entries);
        try {
            if (!commits.isEmpty()) {
                logClient.admin().setOffsets(group, commits);
                log.info("Group {} has lost its offsets, and continues from those of its last stop", group);
            }
        } catch (LogAccessFailure e) {
            // Another instance may have done the same, and have joined the group.
            if (!hasOffsets()) {
                throw e;
            }
        }
    }

    /** Deletes the copy. Must precede each change of the offsets. */
    public void discard(long nowMs) {
        Map<String, String> entries = read();
        entries.replaceAll((key, value) -> "");
        write(entries, nowMs);
    }

    /** Copies the offsets, unless a reader runs. If that fails, a start after their expiry stops and asks for them. */
    public void save(long nowMs) {
        try {
            if (mayBeNeeded() && logClient.isReachable() && isNeeded() && !isRunning()) {
                Map<String, String> stored = read();
                Map<String, String> changes = new LinkedHashMap<>(stored);
                changes.replaceAll((key, value) -> "");
                changes.putAll(entries());
                changes.entrySet().removeAll(stored.entrySet());
                write(changes, nowMs);
                // A reader that has joined meanwhile may have looked for the copy too early.
                if (!changes.isEmpty() && isRunning()) {
                    discard(nowMs);
                }
            }
        } catch (RuntimeException e) {
            log.warn(
                    "Group {} cannot copy its offsets to topic {}, so they can expire: {}",
                    group,
                    topic,
                    e.getMessage());
        }
    }

    /** Returns false only if the brokers are known to keep the offsets, so that {@link #save} sends no request. */
    public boolean mayBeNeeded() {
        return !Boolean.FALSE.equals(doOffsetsExpire);
    }

    /** Returns true if the topic exists, and belongs to brokers that let offsets expire. */
    public boolean isNeeded() {
        if (doOffsetsExpire == null && logClient.topics().contains(topic)) {
            Map<String, String> settings = logClient.topicSettings(topic);
            // The settings are missing if the client may not read them.
            doOffsetsExpire = settings.containsKey("cleanup.policy") && !LogClient.isOfSplashdam(settings);
        }
        return Boolean.TRUE.equals(doOffsetsExpire);
    }

    private boolean isRunning() {
        return logClient.hasInstances(work);
    }

    private boolean hasOffsets() {
        return !logClient.latestCommittedOffsets(group).isEmpty();
    }

    /** Returns the entries for the present offsets. */
    private Map<String, String> entries() {
        // Waits for the last transactions.
        var _ = logClient.committedOffsets(group);
        Map<String, String> topicIds = new HashMap<>();
        Map<String, String> entries = new HashMap<>();
        logClient
                .latestCommits(group)
                .forEach((partition, commit) -> entries.put(
                        sealKey(group) + "/" + partition.topic() + "/" + partition.partition(),
                        topicIds.computeIfAbsent(partition.topic(), logClient::topicId) + " " + commit.offset() + " "
                                + commit.metadata()));
        if (!entries.isEmpty()) {
            entries.put(sealKey(group), seal(entries));
        }
        return entries;
    }

    /** Leaves out the topics that have been deleted. */
    private Map<TopicPartition, Commit> commits(Map<String, String> entries) {
        Map<String, String> topicIds = new HashMap<>();
        Map<TopicPartition, Commit> commits = new HashMap<>();
        entries.forEach((key, value) -> {
            String[] names = key.substring(sealKey(group).length() + 1).split("/", -1);
            String[] fields = value.split(" ", 3);
            if (!fields[0].isEmpty() && fields[0].equals(topicIds.computeIfAbsent(names[0], logClient::topicId))) {
                commits.put(
                        new TopicPartition(names[0], Integer.parseInt(names[1])),
                        new Commit(Long.parseLong(fields[1]), fields[2]));
            }
        });
        return commits;
    }

    /** A copy does not count if only a part of it has been written or deleted, or if it has been moved to another log. */
    private String seal(Map<String, String> entries) {
        return logClient.logId() + " "
                + Integer.toHexString(new TreeMap<>(entries).toString().hashCode());
    }

    /** An application without the permission for the topic must still run. {@link KnownPartitions} warns of that. */
    private Map<String, String> read() {
        try {
            Map<String, String> entries = isNeeded() ? CompactedTopic.read(logClient, topic) : new HashMap<>();
            entries.keySet().removeIf(key -> !key.equals(sealKey(group)) && !key.startsWith(sealKey(group) + "/"));
            return entries;
        } catch (LogAccessFailure e) {
            if (e.getCause() instanceof AuthorizationException) {
                return new HashMap<>();
            }
            throw e;
        }
    }

    private void write(Map<String, String> changes, long nowMs) {
        if (!changes.isEmpty()) {
            CompactedTopic.append(logClient, topic, 0, changes, nowMs);
        }
    }
}
