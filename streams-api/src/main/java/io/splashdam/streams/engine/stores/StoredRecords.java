package io.splashdam.streams.engine.stores;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.api.ReadOnlyRecord;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.AggregationWithHeaders;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlyRecordIterator;
import io.splashdam.streams.state.ValueTimestampHeaders;
import java.util.Objects;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Presents the entries of a store with headers as records. Owned by the thread that iterates. */
record StoredRecords<K>(KeyValueIterator<K, Object> entries) implements ReadOnlyRecordIterator<K, Object> {
    /**
     * Returns the record of an entry in the form {@link ValueForm#HEADERS}.
     *
     * @throws io.splashdam.streams.errors.StreamsException if its timestamp is negative
     */
    static <K> ReadOnlyRecord<K, Object> record(K key, Object stored) {
        Record<K, Object> record;
        if (stored instanceof AggregationWithHeaders<?> session) {
            record = new Record<>(
                    key, session.aggregation(), ((Windowed<?>) key).window().end(), session.headers());
        } else {
            ValueTimestampHeaders<?> value = (ValueTimestampHeaders<?>) stored;
            record = new Record<>(key, value.value(), value.timestamp(), value.headers());
        }
        ((RecordHeaders) record.headers()).setReadOnly();
        return record;
    }

    @Override
    public boolean hasNext() {
        return entries.hasNext();
    }

    @Override
    public ReadOnlyRecord<K, Object> next() {
        KeyValue<K, Object> entry = entries.next();
        return record(Objects.requireNonNull(entry.key), Objects.requireNonNull(entry.value));
    }

    @Override
    public void close() {
        entries.close();
    }
}
