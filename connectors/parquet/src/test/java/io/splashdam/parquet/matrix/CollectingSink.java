package io.splashdam.parquet.matrix;

import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.streams.serde.JsonSerde;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps the records of some topics for the thread of the test. */
final class CollectingSink implements SinkConnector {
    private final List<SinkRecord> collected = new CopyOnWriteArrayList<>();

    List<SinkRecord> records(String topic) {
        return collected.stream()
                .filter(record -> record.partition().topic().equals(topic))
                .toList();
    }

    <T> List<T> values(String topic, Class<T> type) {
        return records(topic).stream().map(record -> value(record, type)).toList();
    }

    static <T> T value(SinkRecord record, Class<T> type) {
        return JsonSerde.of(type).deserializer().deserialize("", record.value());
    }

    @Override
    public Sink open(Context context) {
        return (records, nextOffsets) -> collected.addAll(records);
    }
}
