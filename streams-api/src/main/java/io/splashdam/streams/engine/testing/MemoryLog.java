package io.splashdam.streams.engine.testing;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A log of lists: topics come into being when they are asked for. Committing is atomic because nothing else runs.
 *
 * <p>Owned by the test's thread.
 */
public final class MemoryLog implements LogClient {
    private static final byte[] NOTHING = {};

    private final int partitionsByDefault;
    private final Map<String, List<List<StoredRecord>>> topics = new LinkedHashMap<>();
    private final Set<String> produced = new TreeSet<>();
    private final Map<TopicPartition, Long> committed = new HashMap<>();

    private final Map<TopicPartition, String> metadata = new HashMap<>();
    private boolean keepsMetadata;
    private Consumer<UnprocessedRecords.Entry> listener = entry -> {};

    public MemoryLog(int partitionsByDefault) {
        this.partitionsByDefault = partitionsByDefault;
    }

    /** Sets a listener for each record that a transaction commits. It is called in the order of the writes. */
    public void onCommitted(Consumer<UnprocessedRecords.Entry> newListener) {
        listener = newListener;
    }

    /** Lets tasks that start from now on commit their times. */
    public void keepMetadata() {
        keepsMetadata = true;
    }

    public List<StoredRecord> records(TopicPartition partition) {
        return topic(partition.topic()).get(partition.partition());
    }

    /** What lies from {@code offset} on, now. */
    public List<StoredRecord> recordsFrom(TopicPartition partition, long offset) {
        List<StoredRecord> all = records(partition);
        return List.copyOf(all.subList((int) offset, all.size()));
    }

    /** Topics that a transaction has written to, sorted. */
    public Set<String> producedTopics() {
        return Collections.unmodifiableSet(produced);
    }

    private List<List<StoredRecord>> topic(String name) {
        return topics.computeIfAbsent(name, any -> newTopic(partitionsByDefault));
    }

    private static List<List<StoredRecord>> newTopic(int partitions) {
        List<List<StoredRecord>> topic = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            topic.add(new ArrayList<>());
        }
        return topic;
    }

    @Override
    public boolean hasTopicIds() {
        return false;
    }

    @Override
    public String logId() {
        return "memory";
    }

    @Override
    public int partitionCount(String topic) {
        return topic(topic).size();
    }

    @Override
    public Set<String> topics() {
        return Collections.unmodifiableSet(topics.keySet());
    }

    @Override
    public void createTopicIfAbsent(String topic, int partitions, Map<String, String> config) {
        topics.computeIfAbsent(topic, any -> newTopic(partitions));
    }

    @Override
    public RecordSource source(ProcessingGuarantee guarantee) {
        throw new UnsupportedOperationException("Expected a test to hand records in itself");
    }

    @Override
    public OutputTransaction transaction(String applicationId, String taskGroup, ProcessingGuarantee guarantee) {
        return new ListTransaction();
    }

    @Override
    public ChangelogReader changelog(String topic, int partition) {
        return new ListReader(records(new TopicPartition(topic, partition)));
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets(String applicationId) {
        return Map.copyOf(committed);
    }

    @Override
    public Map<TopicPartition, String> committedMetadata(String applicationId, Set<TopicPartition> partitions) {
        return partitions.stream()
                .filter(any -> keepsMetadata)
                .collect(Collectors.toMap(each -> each, each -> metadata.getOrDefault(each, "")));
    }

    @Override
    public long beginningOffset(TopicPartition partition) {
        return 0;
    }

    @Override
    public long offsetForTime(TopicPartition partition, long timestampMs) {
        List<StoredRecord> records = records(partition);
        int offset = 0;
        while (offset < records.size() && records.get(offset).timestampMs() < timestampMs) {
            offset++;
        }
        return offset;
    }

    @Override
    public long endOffset(TopicPartition partition) {
        return records(partition).size();
    }

    private final class ListTransaction implements OutputTransaction {
        private final List<Map.Entry<TopicPartition, StoredRecord>> gathered = new ArrayList<>();
        private final Map<TopicPartition, Long> offsets = new HashMap<>();
        private long bytes;

        @Override
        public TopicOutput topic(String topic) {
            return new ListOutput(this, topic, partitionCount(topic));
        }

        void add(TopicPartition partition, StoredRecord record, long size) {
            gathered.add(Map.entry(partition, record));
            bytes += size;
        }

        @Override
        public void offsets(Map<TopicPartition, Long> nextOffsets) {
            offsets.putAll(nextOffsets);
        }

        @Override
        public void offsetMetadata(Map<TopicPartition, String> ofOffsets) {
            metadata.putAll(ofOffsets);
        }

        @Override
        public long bufferedBytes() {
            return bytes;
        }

        @Override
        public Map<TopicPartition, Long> commit() {
            Map<TopicPartition, Long> ends = new HashMap<>();
            for (Map.Entry<TopicPartition, StoredRecord> each : gathered) {
                List<StoredRecord> records = records(each.getKey());
                produced.add(each.getKey().topic());
                records.add(each.getValue());
                ends.put(each.getKey(), (long) records.size());
                listener.accept(
                        new UnprocessedRecords.Entry(each.getKey().topic(), records.size() - 1L, each.getValue()));
            }
            committed.putAll(offsets);
            abort();
            return ends;
        }

        @Override
        public void abort() {
            gathered.clear();
            offsets.clear();
            bytes = 0;
        }

        @Override
        public void close() {}
    }

    private record ListOutput(ListTransaction transaction, String topic, int partitionCount)
            implements io.splashdam.streams.engine.task.Outputs.TopicOutput {
        @Override
        public void append(int partition, Row serialized) {
            Field key = serialized.key();
            Field value = serialized.value();
            StoredRecord record = new StoredRecord(
                    serialized.timestampMs(), key.copyOfBytes(), value.copyOfBytes(), serialized.headers());
            // A partitioner may rely on the number of partitions that its topic has in production.
            transaction.add(
                    new TopicPartition(topic, partition % partitionCount),
                    record,
                    (long) key.length() + value.length());
        }
    }

    private record ListReader(List<StoredRecord> records) implements ChangelogReader {
        @Override
        public long beginningOffset() {
            return 0;
        }

        @Override
        public long endOffset() {
            return records.size();
        }

        @Override
        public long read(long fromOffset, long toOffset, RecordReceiver sink) {
            return records.get((int) fromOffset).key() == null ? fromOffset + 1 : read(fromOffset, sink);
        }

        @Override
        public long read(long fromOffset, RecordReceiver sink) {
            StoredRecord record = records.get((int) fromOffset);
            byte[] key = record.key() == null ? NOTHING : record.key();
            byte[] value = record.value();
            byte[] bytes = value == null ? NOTHING : value;
            if (sink.needsHeaders()) {
                record.headers().forEach(header -> sink.acceptHeader(header.key(), header.value()));
            }
            sink.accept(record.timestampMs(), key, 0, key.length, bytes, 0, value == null ? -1 : bytes.length);
            return fromOffset + 1;
        }

        @Override
        public void close() {}
    }
}
