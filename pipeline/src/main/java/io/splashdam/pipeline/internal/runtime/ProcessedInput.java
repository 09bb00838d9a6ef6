package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.streams.engine.log.InputHistory;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.order.SnapshotHeader;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Says how far the applications had processed their inputs when this object was created, also before a reset. Used by one thread. */
final class ProcessedInput {
    private final InputKinds kinds;
    private final LogClient logClient;
    private final Map<String, InputHistory> histories = new LinkedHashMap<>();

    ProcessedInput(PartGraph parts, InputKinds kinds, LogClient logClient) {
        this.kinds = kinds;
        this.logClient = logClient;
        parts.applications().stream()
                .map(app -> app.config().applicationId())
                .forEach(id -> histories.put(id, InputHistory.read(logClient, id)));
    }

    /** Lets a renamed or removed application count, unless the present ones have processed as much of some topics. */
    void addIfAhead(String formerId, Collection<String> topics) {
        if (!histories.containsKey(formerId)) {
            InputHistory former = InputHistory.read(logClient, formerId);
            if (partitions(topics).stream().anyMatch(each -> offset(each) < former.processed(each))) {
                histories.put(formerId, former);
            }
        }
    }

    List<String> applicationIds() {
        return List.copyOf(histories.keySet());
    }

    /** Returns the offset of the first record that no application has ever processed. */
    long offset(TopicPartition partition) {
        return histories.values().stream()
                .mapToLong(history -> history.processed(partition))
                .reduce(0, Math::max);
    }

    /** Returns the time of the newest processed record of some topics, or {@link SnapshotHeader#NONE}. */
    long newestMs(Collection<String> topics) {
        long newestMs = histories.values().stream()
                .flatMapToLong(history -> topics.stream().mapToLong(history::reachedMs))
                .reduce(SnapshotHeader.NONE, Math::max);
        return Math.min(newestMs, System.currentTimeMillis());
    }

    /**
     * Does the same for the events that look up rows. Producers do not count beside a source of old events, because a file of
     * yesterday has to find its rows too.
     */
    long newestEventMs() {
        Set<String> all = kinds.joinedEvents();
        boolean hasOldEvents =
                newestMs(all.stream().filter(kinds::copiesOldEvents).toList()) != SnapshotHeader.NONE;
        return newestMs(hasOldEvents ? all.stream().filter(kinds::isCopied).toList() : all);
    }

    /** Returns true if a reader has not committed all records of some topics. Ignores global tables, which have no commits. */
    boolean hasBacklog(Collection<String> topics) {
        return logClient.logEndOffsets(Set.copyOf(partitions(topics))).entrySet().stream()
                .anyMatch(end -> isBehind(end.getKey(), end.getValue())
                        && logClient.beginningOffset(end.getKey()) < end.getValue());
    }

    /**
     * Returns true if records may wait in a repartition topic, or between two applications. A reset empties these topics, so in a replay
     * it suffices that they have existed.
     */
    boolean mayHaveRecordsOnTheirWay() {
        return histories.entrySet().stream().anyMatch(each -> {
            List<String> between = topicsBetween(each.getKey(), each.getValue());
            return isReplaying() ? !between.isEmpty() : hasUnread(between, each.getValue());
        });
    }

    private List<String> topicsBetween(String applicationId, InputHistory history) {
        Set<String> topics = kinds.topics(
                topic -> kinds.isOutput(topic) && kinds.paths.readers(topic).contains(applicationId));
        history.topics().stream()
                .filter(topic -> topic.startsWith(applicationId + "-")
                        && kinds.paths.readers(topic).isEmpty())
                .forEach(topics::add);
        return List.copyOf(topics);
    }

    private boolean hasUnread(Collection<String> topics, InputHistory history) {
        return logClient.logEndOffsets(Set.copyOf(partitions(topics))).entrySet().stream()
                .anyMatch(end -> history.committed(end.getKey()) < end.getValue()
                        && logClient.beginningOffset(end.getKey()) < end.getValue());
    }

    /** Returns true if a reader of a partition has yet to commit an offset. */
    boolean isBehind(TopicPartition partition, long offset) {
        return kinds.paths.readers(partition.topic()).stream()
                .anyMatch(id -> Objects.requireNonNull(histories.get(id)).committed(partition) < offset);
    }

    boolean isReplaying() {
        return histories.values().stream().anyMatch(InputHistory::isReplaying);
    }

    /** Returns true if a topic has been emptied since its records were processed. */
    boolean isWrittenAgain(String topic) {
        return histories.values().stream().anyMatch(history -> history.isWrittenAgain(topic));
    }

    private List<TopicPartition> partitions(Collection<String> topics) {
        return partitions(topics, logClient);
    }

    static List<TopicPartition> partitions(Collection<String> topics, LogClient logClient) {
        return topics.stream()
                .flatMap(topic -> logClient.partitionsOf(topic).stream())
                .toList();
    }
}
