package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Simulates the log, either as an embedded broker or as a remote cluster. An embedded broker makes a commit visible at
 * once. A remote cluster has open transactions, and writes the marker of each partition and of the offsets in a step of
 * its own.
 */
final class SimulatedLog implements LogClient {
    private final Random random;
    private final boolean isRemote;
    private final Map<String, List<SimulatedPartition>> topics = new TreeMap<>();
    private final Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
    private final Map<String, Map<TopicPartition, String>> metadata = new HashMap<>();
    private final List<Marker> markers = new ArrayList<>();
    private final List<SimulatedTransaction> transactions = new ArrayList<>();
    private final Map<String, Long> endRequests = new HashMap<>();
    private long changes;
    private long furtherReads;

    /** Ends a transaction in one partition, or in the offsets of its group. */
    record Marker(String group, Object transaction, Runnable write) {}

    SimulatedLog(Random random, boolean isRemote) {
        this.random = random;
        this.isRemote = isRemote;
    }

    boolean isRemote() {
        return isRemote;
    }

    SimulatedPartition partition(TopicPartition partition) {
        return topics.get(partition.topic()).get(partition.partition());
    }

    void onReadFurther() {
        furtherReads++;
    }

    /** Returns how often a source has read records for the first time. */
    long furtherReads() {
        return furtherReads;
    }

    /** Returns the committed records of a topic, one partition after the other. */
    List<Message> records(String topic) {
        return topics.get(topic).stream()
                .flatMap(partition -> partition.recordsFrom(0).stream())
                .toList();
    }

    /** Returns a number that grows whenever a transaction ends anywhere. */
    long changes() {
        return changes;
    }

    void add(Marker marker) {
        markers.add(marker);
        changes++;
    }

    /** Writes the pending markers that a test selects. */
    void writeMarkers(Predicate<Marker> isDue) {
        markers.removeIf(marker -> {
            boolean isWritten = isDue.test(marker);
            if (isWritten) {
                marker.write().run();
                changes++;
            }
            return isWritten;
        });
    }

    void storeOffsets(String group, Map<TopicPartition, Long> next, Map<TopicPartition, String> texts) {
        offsets.computeIfAbsent(group, any -> new HashMap<>()).putAll(next);
        Map<TopicPartition, String> ofGroup = metadata.computeIfAbsent(group, any -> new HashMap<>());
        next.keySet().forEach(partition -> ofGroup.put(partition, texts.getOrDefault(partition, "")));
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets(String group) {
        writeMarkers(marker -> marker.group().equals(group));
        return latestCommittedOffsets(group);
    }

    @Override
    public Map<TopicPartition, Long> latestCommittedOffsets(String group) {
        return new HashMap<>(offsets.getOrDefault(group, Map.of()));
    }

    @Override
    public Map<TopicPartition, String> committedMetadata(String group, Set<TopicPartition> partitions) {
        Map<TopicPartition, String> ofGroup = metadata.getOrDefault(group, Map.of());
        Map<TopicPartition, String> found = new HashMap<>();
        partitions.forEach(partition -> found.put(partition, ofGroup.getOrDefault(partition, "")));
        return found;
    }

    @Override
    public Map<TopicPartition, Commit> latestCommits(String group) {
        commitMeanwhile();
        return LogClient.super.latestCommits(group);
    }

    /** Lets some pending commits end between two requests of a background job. */
    private void commitMeanwhile() {
        transactions.stream().filter(any -> random.nextInt(4) == 0).forEach(transaction -> transaction.decide(true));
        writeMarkers(marker -> random.nextInt(4) == 0);
    }

    @Override
    public String logId() {
        return "simulated";
    }

    @Override
    public int partitionCount(String topic) {
        return topics.containsKey(topic) ? topics.get(topic).size() : -1;
    }

    @Override
    public Set<String> topics() {
        return topics.keySet();
    }

    @Override
    public void createTopicIfAbsent(String topic, int partitions, Map<String, String> config) {
        topics.computeIfAbsent(
                topic,
                any -> Stream.generate(SimulatedPartition::new)
                        .limit(partitions)
                        .toList());
    }

    @Override
    public void growTopic(String topic, int partitions) {
        topics.put(
                topic,
                Stream.concat(topics.get(topic).stream(), Stream.generate(SimulatedPartition::new))
                        .limit(partitions)
                        .toList());
    }

    @Override
    public SimulatedSource source(ProcessingGuarantee guarantee) {
        return new SimulatedSource(this, random);
    }

    @Override
    public SimulatedTransaction transaction(String applicationId, String taskGroup, ProcessingGuarantee guarantee) {
        SimulatedTransaction transaction = new SimulatedTransaction(this, applicationId);
        transactions.add(transaction);
        return transaction;
    }

    @Override
    public long beginningOffset(TopicPartition partition) {
        return partition(partition).logStartOffset();
    }

    @Override
    public long offsetForTime(TopicPartition partition, long timestampMs) {
        throw new UnsupportedOperationException("Expected applications that start at the earliest offset");
    }

    @Override
    public long endOffset(TopicPartition partition) {
        return partition(partition).lastStableOffset();
    }

    @Override
    public Map<TopicPartition, Long> logEndOffsets(Set<TopicPartition> partitions) {
        commitMeanwhile();
        Map<TopicPartition, Long> ends = new HashMap<>();
        partitions.forEach(each -> ends.put(each, partition(each).logEndOffset()));
        partitions.forEach(each -> endRequests.merge(each.topic(), 1L, Long::sum));
        return ends;
    }

    /** Returns how often the end of a partition of a topic has been requested. */
    long endRequests(String topic) {
        return endRequests.getOrDefault(topic, 0L);
    }

    @Override
    public void deleteBefore(Map<TopicPartition, Long> before) {
        before.forEach((each, offset) -> partition(each).deleteBefore(offset));
    }

    @Override
    public ChangelogReader changelog(String topic, int number) {
        return new Changelog(partition(new TopicPartition(topic, number)));
    }

    private record Changelog(SimulatedPartition partition) implements ChangelogReader {
        @Override
        public long beginningOffset() {
            return 0;
        }

        @Override
        public long endOffset() {
            return partition.lastStableOffset();
        }

        @Override
        public long read(long offset, RecordReceiver sink) {
            Message change = partition.read(offset);
            if (change != null) {
                if (sink.needsHeaders()) {
                    change.headers().forEach(header -> sink.acceptHeader(header.key(), header.value()));
                }
                byte[] value = change.value() == null ? new byte[0] : change.value();
                int length = change.value() == null ? -1 : value.length;
                sink.accept(change.timestampMs(), change.key(), 0, change.key().length, value, 0, length);
            }
            return offset + 1;
        }

        @Override
        public void close() {}
    }
}
