package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Says how far an application has processed its inputs, also before its last reset. It combines the commits with the entries of the
 * {@link ResetMarker}. Immutable.
 */
public final class InputHistory {
    private final LogClient logClient;
    private final Map<TopicPartition, Long> committed;
    private final Map<String, Long> reachedMs;

    /** The offsets before the last reset, for the topics that have not been emptied since. */
    private final Map<TopicPartition, Long> earlier = new HashMap<>();

    private final Set<String> emptied = new HashSet<>();

    private InputHistory(LogClient logClient, String applicationId) {
        this.logClient = logClient;
        // In this order, the offsets include the records of these times, even if the application is running.
        this.reachedMs = ResetMarker.committedMs(logClient, applicationId);
        this.committed = logClient.latestCommittedOffsets(applicationId);
        Map<String, String> entries = ResetMarker.read(logClient, applicationId);
        entries.forEach((key, value) -> {
            if (key.startsWith(ResetMarker.PROCESSED)) {
                addEarlier(key.split("/", -1), value.split(" ", -1));
            }
        });
        boolean isReplaying = isReplaying();
        entries.forEach((key, value) -> {
            if (key.startsWith(ResetMarker.REACHED)) {
                // After a replay, the commits decide, because changed code may extract earlier times.
                reachedMs.merge(
                        key.substring(ResetMarker.REACHED.length()),
                        Long.valueOf(value),
                        (nowMs, beforeMs) -> isReplaying ? Math.max(nowMs, beforeMs) : nowMs);
            }
        });
    }

    public static InputHistory read(LogClient logClient, String applicationId) {
        return new InputHistory(logClient, applicationId);
    }

    private void addEarlier(String[] key, String[] value) {
        String topic = key[1];
        if (logClient.partitionCount(topic) > 0 && logClient.topicId(topic).equals(value[1])) {
            earlier.put(new TopicPartition(topic, Integer.parseInt(key[2])), Long.valueOf(value[0]));
        } else {
            emptied.add(topic);
        }
    }

    /** Returns true if the application has not reached the offsets that it had before its last reset. */
    public boolean isReplaying() {
        return earlier.entrySet().stream().anyMatch(each -> committed(each.getKey()) < each.getValue());
    }

    /** Returns the topics that the application has read, also before its last reset. */
    public Set<String> topics() {
        Set<String> topics = new HashSet<>(emptied);
        committed.keySet().forEach(partition -> topics.add(partition.topic()));
        earlier.keySet().forEach(partition -> topics.add(partition.topic()));
        return topics;
    }

    public long committed(TopicPartition partition) {
        return committed.getOrDefault(partition, 0L);
    }

    /** Returns the offset of the first record that the application has never processed. */
    public long processed(TopicPartition partition) {
        return Math.max(committed(partition), earlier.getOrDefault(partition, 0L));
    }

    /** Returns true if a topic has been emptied, and none of its new records has been processed. */
    public boolean isWrittenAgain(String topic) {
        return emptied.contains(topic)
                && earlier.keySet().stream().noneMatch(each -> each.topic().equals(topic))
                && committed.entrySet().stream()
                        .noneMatch(each -> each.getKey().topic().equals(topic) && each.getValue() > 0);
    }

    /** Returns the time of the newest processed record of a topic, or -1. */
    public long reachedMs(String topic) {
        return reachedMs.getOrDefault(topic, -1L);
    }

    Map<String, Long> reachedMs() {
        return Map.copyOf(reachedMs);
    }

    /** Returns the entries that the {@link ResetMarker} needs before a reset changes the commits. */
    public Map<String, String> entries() {
        Map<String, String> entries = new HashMap<>();
        reachedMs.forEach((topic, timeMs) -> entries.put(ResetMarker.REACHED + topic, timeMs.toString()));
        for (TopicPartition partition : committed.keySet()) {
            long offset = processed(partition);
            // An interrupted reset may have emptied the topic already.
            if (offset > 0
                    && partition.partition() < logClient.partitionCount(partition.topic())
                    && logClient.endOffset(partition) > 0) {
                entries.putAll(entryOf(partition, offset, logClient));
            }
        }
        return entries;
    }

    /** Returns the entry of the {@link ResetMarker} that says how far a partition had been processed. */
    public static Map<String, String> entryOf(TopicPartition partition, long offset, LogClient logClient) {
        return Map.of(
                ResetMarker.PROCESSED + partition.topic() + "/" + partition.partition(),
                offset + " " + logClient.topicId(partition.topic()));
    }
}
