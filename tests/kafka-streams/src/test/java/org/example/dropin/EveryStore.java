package org.example.dropin;

import static java.time.Duration.ofMillis;

import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * An application with every kind of store and internal topic. It ends after it has processed the input of {@code
 * InternalTopicsIT}.
 */
public final class EveryStore {
    private static final Duration SIZE = ofMillis(100);

    private EveryStore() {}

    /** Runs the application on the broker whose address is the only argument. */
    public static void main(String[] arguments) throws InterruptedException {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 100);
        settings.put(StreamsConfig.REPARTITION_PURGE_INTERVAL_MS_CONFIG, Long.MAX_VALUE / 2);
        CountDownLatch results = new CountDownLatch(3);
        try (KafkaStreams streams = new KafkaStreams(topology(results).build(), settings)) {
            streams.start();
            results.await();
        }
    }

    static StreamsBuilder topology(CountDownLatch results) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        KStream<String, String> left = in.filter((key, value) -> key.equals("left"));
        KStream<String, String> right = in.filter((key, value) -> key.equals("right"));
        KTable<String, String> table = right.toTable(Materialized.as("table"));
        KTable<String, String> versioned = right.toTable(
                Materialized.as(Stores.persistentVersionedKeyValueStore("versioned", Duration.ofHours(1))));
        KGroupedStream<String, String> grouped = left.groupByKey();
        grouped.windowedBy(TimeWindows.ofSizeAndGrace(SIZE, SIZE)).count(Materialized.as("window"));
        grouped.windowedBy(TimeWindows.ofSizeAndGrace(SIZE, SIZE))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("closed-window"));
        grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(SIZE, SIZE)).count(Materialized.as("sliding"));
        grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(SIZE, SIZE)).count(Materialized.as("session"));
        left.leftJoin(
                right,
                (one, other) -> one + other,
                JoinWindows.ofTimeDifferenceWithNoGrace(SIZE),
                StreamJoined.as("join"));
        left.join(
                versioned,
                (one, other) -> one + other,
                Joined.<String, String, String>as("grace").withGracePeriod(SIZE));
        table.suppress(Suppressed.<String>untilTimeLimit(SIZE, Suppressed.BufferConfig.unbounded())
                .withName("suppress"));
        builder.addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("plain"), null, null));
        left.process(PutIntoStore::new, "plain");
        Stream.of(
                        left.groupBy((key, value) -> value, Grouped.as("grouped"))
                                .count(Materialized.as("count")),
                        table.groupBy((key, value) -> KeyValue.pair("all", value), Grouped.as("regrouped"))
                                .count(Materialized.as("table-count")),
                        left.toTable(Materialized.as("rows"))
                                .join(table, value -> value, (one, other) -> one + other, TableJoined.as("foreign")))
                .forEach(result -> result.toStream().foreach((key, value) -> results.countDown()));
        return builder;
    }

    private static final class PutIntoStore extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            context().<KeyValueStore<String, String>>getStateStore("plain").put(record.key(), record.value());
        }
    }
}
