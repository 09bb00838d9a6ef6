package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes records to a sink as the connector's task does with {@code errors.tolerance=all}. */
public final class Delivery {
    static final TopicPartition PARTITION = new TopicPartition("rows", 0);

    private Delivery() {}

    /** Opens a new sink, as after a restart. */
    public static Sink open(JdbcSink sink) throws IOException {
        return sink.open(new SinkConnector.Context("app-out", List.of(PARTITION), Map.of(), Map.of()));
    }

    /** Returns one record per value, from offset 0; a null is a tombstone. */
    static List<SinkRecord> records(String... values) {
        List<SinkRecord> records = new ArrayList<>();
        for (String value : values) {
            records.add(new SinkRecord(
                    PARTITION,
                    records.size(),
                    0,
                    new byte[0],
                    value == null ? null : value.getBytes(StandardCharsets.UTF_8),
                    List.of()));
        }
        return records;
    }

    /** Returns records from pairs of key and value. */
    public static List<SinkRecord> keyed(String... keysAndValues) {
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            records.add(new SinkRecord(
                    PARTITION, i / 2, 0, bytes(keysAndValues[i]), bytes(keysAndValues[i + 1]), List.of()));
        }
        return records;
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /** Reads a table once, in small polls. Returns the keys and values of the new records in turns. */
    static List<String> read(JdbcTableSource source, CollectingOutput output) throws IOException {
        int before = output.keys.size();
        try (Polled open = TestSource.of(source).once().open(output)) {
            while (!open.isExhausted()) {
                open.poll(output, 150);
            }
        }
        List<String> records = new ArrayList<>();
        for (int i = before; i < output.keys.size(); i++) {
            records.addAll(Arrays.asList(output.keys.get(i), output.values.get(i)));
        }
        return records;
    }

    /** Writes the changes of a table since its last reading. */
    static void copy(JdbcTableSource source, CollectingOutput output, JdbcSink sink) throws IOException {
        List<SinkRecord> changes = keyed(read(source, output).toArray(String[]::new));
        assertThat(output.rejected).isEmpty();
        assertThat(changes.isEmpty() ? Map.of() : deliver(sink, changes)).isEmpty();
    }

    public static Map<Long, String> deliver(JdbcSink sink, List<SinkRecord> records) throws IOException {
        try (Sink open = open(sink)) {
            return deliver(open, records);
        }
    }

    /** Writes the values as one batch. Returns the reasons for the rejected ones, by offset. */
    public static Map<Long, String> deliver(JdbcSink sink, String... values) throws IOException {
        return deliver(sink, records(values));
    }

    /** Writes the records, and repeats the call without the rejected ones until all others are written. */
    public static Map<Long, String> deliver(Sink sink, List<SinkRecord> records) throws IOException {
        Map<Long, String> rejected = new TreeMap<>();
        List<SinkRecord> left = new ArrayList<>(records);
        Map<TopicPartition, Long> next = Map.of(PARTITION, records.getLast().offset() + 1);
        while (true) {
            try {
                sink.write(left, next);
                return rejected;
            } catch (RejectedRecords e) {
                if (!left.removeAll(e.reasons().keySet())) {
                    throw new AssertionError("rejected other records than those given: " + Arrays.asList(e.reasons()));
                }
                e.reasons().forEach((record, reason) -> rejected.put(record.offset(), reason));
            }
        }
    }
}
