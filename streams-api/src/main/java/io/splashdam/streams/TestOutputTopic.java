package io.splashdam.streams;

import io.splashdam.streams.engine.testing.StoredRecord;
import io.splashdam.streams.test.TestRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records that a {@link TopologyTestDriver} has written to a topic, in their order. Each record can be read
 * once. Reading a single record throws a {@link NoSuchElementException} if there is none. Must be used by the test's
 * thread only.
 */
public class TestOutputTopic<K, V> {
    private final TopologyTestDriver driver;
    private final String topic;
    private final Deserializer<K> keyDeserializer;
    private final Deserializer<V> valueDeserializer;

    TestOutputTopic(
            TopologyTestDriver driver,
            String topic,
            Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer) {
        this.driver = driver;
        this.topic = Objects.requireNonNull(topic, "topicName cannot be null");
        this.keyDeserializer =
                driver.bind(Objects.requireNonNull(keyDeserializer, "keyDeserializer cannot be null"), true);
        this.valueDeserializer =
                driver.bind(Objects.requireNonNull(valueDeserializer, "valueDeserializer cannot be null"), false);
    }

    /** Returns true if all records have been read. */
    public boolean isEmpty() {
        return driver.peek(topic) == null;
    }

    /** Returns the number of unread records. */
    public long getQueueSize() {
        return driver.unread(topic);
    }

    /** Reads the next record. */
    public TestRecord<K, V> readRecord() {
        StoredRecord record = driver.take(topic);
        if (record == null) {
            throw new NoSuchElementException("Expected a record in " + topic + ", but it is empty");
        }
        Headers headers = new RecordHeaders(record.headers());
        K key = keyDeserializer.deserialize(topic, headers, record.key());
        V value = valueDeserializer.deserialize(topic, headers, record.value());
        return new TestRecord<>(key, value, headers, Instant.ofEpochMilli(record.timestampMs()));
    }

    /** Reads all remaining records. */
    public List<TestRecord<K, V>> readRecordsToList() {
        List<TestRecord<K, V>> all = new ArrayList<>();
        while (!isEmpty()) {
            all.add(readRecord());
        }
        return all;
    }

    /** Reads the value of the next record. */
    public @Nullable V readValue() {
        return readRecord().value();
    }

    /** Reads the key and the value of the next record. */
    public KeyValue<K, V> readKeyValue() {
        TestRecord<K, V> record = readRecord();
        return KeyValue.pair(record.key(), record.value());
    }

    /** Reads the keys and values of all remaining records. */
    public List<KeyValue<K, V>> readKeyValuesToList() {
        List<KeyValue<K, V>> all = new ArrayList<>();
        while (!isEmpty()) {
            all.add(readKeyValue());
        }
        return all;
    }

    /** Reads the values of all remaining records. */
    public List<@Nullable V> readValuesToList() {
        List<@Nullable V> all = new ArrayList<>();
        while (!isEmpty()) {
            all.add(readValue());
        }
        return all;
    }

    /** Reads all remaining records, and returns the last value of each key. */
    public Map<@Nullable K, @Nullable V> readKeyValuesToMap() {
        Map<@Nullable K, @Nullable V> last = new LinkedHashMap<>();
        while (!isEmpty()) {
            KeyValue<K, V> record = readKeyValue();
            if (record.key == null) {
                throw new IllegalStateException(
                        "A record has no key and does not fit into a map; use readKeyValuesToList()");
            }
            last.put(record.key, record.value);
        }
        return last;
    }

    @Override
    public String toString() {
        return "TestOutputTopic[topic='" + topic + "', keyDeserializer="
                + keyDeserializer.getClass().getSimpleName() + ", valueDeserializer="
                + valueDeserializer.getClass().getSimpleName() + ", size=" + getQueueSize() + "]";
    }
}
