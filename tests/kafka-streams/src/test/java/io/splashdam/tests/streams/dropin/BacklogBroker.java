package io.splashdam.tests.streams.dropin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.example.dropin.random.Backlog;
import org.example.dropin.random.Backlog.Entry;

/** Runs a broker in memory whose topics contain the input of a {@link Backlog}. It serves one run. */
final class BacklogBroker implements AutoCloseable {
    private static final int READ_BYTES = 1 << 20;

    final Splashdam splashdam = Splashdam.inMemory();
    private final LocalClient client = Broker.of(splashdam).client();
    private final Set<String> consumedTopics;
    private final int batchRecords;

    /** True for our own artifact, which may add the header {@code _sd} (docs/internals/order.md#separate-applications). */
    private final boolean namesWriters;

    /** Creates the topics, and writes some of the input in batches of {@code batchRecords}. */
    BacklogBroker(Backlog backlog, List<Entry> input, int batchRecords, boolean namesWriters) {
        this.namesWriters = namesWriters;
        this.consumedTopics = backlog.consumedTopics();
        this.batchRecords = batchRecords;
        backlog.topics().forEach(topic -> client.createTopic(topic, Backlog.PARTITIONS, Map.of("retention.ms", "-1")));
        write(input);
    }

    void write(List<Entry> input) {
        input.stream()
                .collect(Collectors.groupingBy(entry -> new TopicPartition(entry.topic(), entry.partition())))
                .forEach((partition, entries) -> {
                    for (int from = 0; from < entries.size(); from += batchRecords) {
                        append(partition, entries.subList(from, Math.min(entries.size(), from + batchRecords)));
                    }
                });
    }

    private void append(TopicPartition partition, List<Entry> entries) {
        SimpleRecord[] records = entries.stream()
                .map(entry -> new SimpleRecord(
                        entry.timestampMs(),
                        bytes(entry.key()),
                        bytes(entry.value()),
                        entry.header() == null
                                ? Record.EMPTY_HEADERS
                                : new Header[] {new RecordHeader("h", bytes(entry.header()))}))
                .toArray(SimpleRecord[]::new);
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, records).buffer();
        client.append(partition.topic(), partition.partition(), batch);
    }

    /**
     * Returns true if the application has committed all records of the topics that it reads. A task writes its outputs
     * before it commits, and the offsets are read before the topics, so no record can still be on its way.
     */
    boolean isConsumed() {
        Map<TopicPartition, Long> committed =
                client.groupOffsets().committed(Backlog.APPLICATION_ID).join();
        for (var topic : client.cluster().topics()) {
            String name = topic.name();
            for (int partition = 0; partition < client.partitionCount(name); partition++) {
                long offset = committed.getOrDefault(new TopicPartition(name, partition), 0L);
                boolean hasOpenTransaction = client.highWatermark(name, partition) > client.endOffset(name, partition);
                // Only markers of transactions may follow the committed offset.
                if (hasOpenTransaction
                        || ((consumedTopics.contains(name) || name.matches(".*-(repartition|topic)"))
                                && !read(name, partition, offset, 1).isEmpty())) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the records of a topic, one partition after the other. */
    List<Entry> read(String topic) {
        List<Entry> entries = new ArrayList<>();
        for (int partition = 0; partition < Backlog.PARTITIONS; partition++) {
            entries.addAll(read(topic, partition, 0, Integer.MAX_VALUE));
        }
        return entries;
    }

    private List<Entry> read(String topic, int partition, long fromOffset, int limit) {
        List<Entry> entries = new ArrayList<>();
        try (LocalReader reader = client.reader(topic, partition, fromOffset)) {
            while (!reader.isAtEnd()) {
                for (RecordBatch batch : MemoryRecords.readableRecords(
                                reader.poll(READ_BYTES, 0).slice())
                        .batches()) {
                    for (Record record : batch) {
                        if (!batch.isControlBatch() && record.offset() >= fromOffset) {
                            entries.add(entry(topic, partition, record));
                        }
                        if (entries.size() == limit) {
                            return entries;
                        }
                    }
                }
            }
        }
        return entries;
    }

    private Entry entry(String topic, int partition, Record record) {
        List<String> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            if (!namesWriters || !header.key().equals("_sd")) {
                headers.add(header.key() + "=" + new String(header.value(), UTF_8));
            }
        }
        return new Entry(
                topic, partition, text(record.key()), text(record.value()), record.timestamp(), headers.toString());
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : UTF_8.decode(bytes).toString();
    }

    @Override
    public void close() {
        splashdam.close();
    }
}
