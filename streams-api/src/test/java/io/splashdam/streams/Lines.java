package io.splashdam.streams;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Writes lines of text and reads counts. */
final class Lines {
    private final LocalClient client;

    Lines(LocalClient client) {
        this.client = client;
    }

    void write(int partition, String... lines) {
        write("lines", partition, lines);
    }

    void write(String topic, int partition, String... lines) {
        BatchBuilder builder = new BatchBuilder(1 << 20);
        builder.begin(ByteBuffer.allocate(1024));
        for (String line : lines) {
            builder.append(1L, null, line.getBytes(StandardCharsets.UTF_8));
        }
        client.append(topic, partition, builder.build());
    }

    /** To the partition that producers choose for the key. */
    void writeByKey(String topic, String key, String value) {
        writeByKey(topic, key, value, 1L);
    }

    void writeByKey(String topic, String key, String value, long timestampMs) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        write(
                new TopicPartition(
                        topic, PartitionHash.partition(bytes, 0, bytes.length, client.partitionCount(topic))),
                key,
                value,
                timestampMs);
    }

    void write(TopicPartition to, String key, String value, long timestampMs) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        BatchBuilder builder = new BatchBuilder(1 << 20);
        builder.begin(ByteBuffer.allocate(1024));
        builder.append(
                timestampMs,
                ByteBuffer.wrap(bytes),
                value == null ? null : ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8)),
                List.of());
        client.append(to.topic(), to.partition(), builder.build());
    }

    /** One record for each of the keys {@code key-0}, {@code key-1}, and so on, in partition 0. */
    void writeKeys(String topic, int count) {
        BatchBuilder builder = new BatchBuilder(1 << 20);
        builder.begin(ByteBuffer.allocate(1024));
        for (int i = 0; i < count; i++) {
            builder.append(
                    1L,
                    ByteBuffer.wrap(("key-" + i).getBytes(StandardCharsets.UTF_8)),
                    ByteBuffer.wrap(new byte[] {'x'}),
                    List.of());
        }
        client.append(topic, 0, builder.build());
    }

    /** How often each word is in the topic. */
    Map<String, Long> words(String topic) {
        Map<String, Long> words = new HashMap<>();
        BatchView view = new BatchView();
        RecordCursor cursor = new RecordCursor();
        for (int partition = 0; partition < client.partitionCount(topic); partition++) {
            try (LocalReader reader = client.reader(topic, partition, 0)) {
                while (!reader.isAtEnd()) {
                    ByteBuffer batches = reader.poll(1 << 20, 0);
                    for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                        cursor.open(view.wrap(batches, at));
                        while (cursor.next()) {
                            String line = new String(cursor.record().valueCopy(), StandardCharsets.UTF_8);
                            for (String word : line.split(" ")) {
                                words.merge(word, 1L, Long::sum);
                            }
                        }
                    }
                }
            }
        }
        return words;
    }

    /** The values of all records. */
    List<String> values(String topic) {
        List<String> values = new ArrayList<>();
        each(topic, record -> values.add(new String(record.valueCopy(), StandardCharsets.UTF_8)));
        return values;
    }

    /** The headers of each record, by its value. */
    Map<String, Map<String, String>> headers(String topic) {
        Map<String, Map<String, String>> all = new HashMap<>();
        each(topic, record -> {
            byte[] value = record.valueCopy();
            Map<String, String> headers = all.computeIfAbsent(
                    value == null ? "" : new String(value, StandardCharsets.UTF_8), any -> new HashMap<>());
            record.headers().forEach(header -> {
                if (header.value() != null) {
                    headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8));
                }
            });
        });
        return all;
    }

    long valueBytes(String topic) {
        long[] bytes = {0};
        each(topic, record -> bytes[0] += record.valueBytes());
        return bytes[0];
    }

    private void each(String topic, Consumer<RecordView> action) {
        BatchView view = new BatchView();
        RecordCursor cursor = new RecordCursor();
        for (int partition = 0; partition < client.partitionCount(topic); partition++) {
            try (LocalReader reader = client.reader(topic, partition, 0)) {
                while (!reader.isAtEnd()) {
                    ByteBuffer batches = reader.poll(1 << 20, 0);
                    for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                        cursor.open(view.wrap(batches, at));
                        while (cursor.next()) {
                            action.accept(cursor.record());
                        }
                    }
                }
            }
        }
    }

    /** How many records the topic has; markers of transactions take offsets too. */
    int records(String topic) {
        int records = 0;
        BatchView view = new BatchView();
        for (int partition = 0; partition < client.partitionCount(topic); partition++) {
            try (LocalReader reader = client.reader(topic, partition, 0)) {
                while (!reader.isAtEnd()) {
                    ByteBuffer batches = reader.poll(1 << 20, 0);
                    for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                        records += view.wrap(batches, at).count();
                    }
                }
            }
        }
        return records;
    }

    /** The last count per word; fails when a count does not grow. */
    Map<String, Long> readCounts(String topic) {
        Map<String, Long> counts = new HashMap<>();
        for (int partition = 0; partition < client.partitionCount(topic); partition++) {
            try (LocalReader reader = client.reader(topic, partition, 0)) {
                while (!reader.isAtEnd()) {
                    add(reader.poll(1 << 20, 0), counts);
                }
            }
        }
        return counts;
    }

    private static void add(ByteBuffer batches, Map<String, Long> counts) {
        BatchView view = new BatchView();
        RecordCursor cursor = new RecordCursor();
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            cursor.open(view.wrap(batches, at));
            while (cursor.next()) {
                String word = new String(cursor.record().keyCopy(), StandardCharsets.UTF_8);
                long count = ByteBuffer.wrap(cursor.record().valueCopy()).getLong();
                Long before = counts.put(word, count);
                if (before != null && before >= count) {
                    throw new AssertionError(
                            "Expected the count of " + word + " to grow, but " + count + " follows " + before);
                }
            }
        }
    }
}
