package org.example.dropin;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.FailureReason;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.MultiVersionedKeyQuery;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.RangeQuery;
import org.apache.kafka.streams.query.StateQueryResult;
import org.apache.kafka.streams.query.TimestampedKeyQuery;
import org.apache.kafka.streams.query.TimestampedKeyWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedRangeQuery;
import org.apache.kafka.streams.query.TimestampedRangeWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedWindowKeyWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedWindowRangeWithHeadersQuery;
import org.apache.kafka.streams.query.VersionedKeyQuery;
import org.apache.kafka.streams.query.WindowKeyQuery;
import org.apache.kafka.streams.query.WindowRangeQuery;
import org.apache.kafka.streams.state.AggregationWithHeaders;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.SessionStoreWithHeaders;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedKeyValueStoreWithHeaders;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.TimestampedWindowStoreWithHeaders;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;

/** Builds a topology with every kind of built-in store, and describes the results of queries as text. */
final class QueriedStores {
    static final Duration SIZE = Duration.ofMillis(100);
    static final Duration RETENTION = Duration.ofHours(1);

    private QueriedStores() {}

    static Properties settings() {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        return settings;
    }

    static List<StoreBuilder<?>> builders(Serde<String> keys, Serde<String> values) {
        return List.of(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("plain"), keys, values),
                Stores.timestampedKeyValueStoreBuilder(Stores.inMemoryKeyValueStore("timestamped"), keys, values),
                Stores.timestampedKeyValueStoreWithHeadersBuilder(
                        Stores.inMemoryKeyValueStore("headers"), keys, values),
                Stores.versionedKeyValueStoreBuilder(
                        Stores.persistentVersionedKeyValueStore("versioned", RETENTION), keys, values),
                Stores.windowStoreBuilder(windows("window"), keys, values),
                Stores.timestampedWindowStoreBuilder(windows("timestamped-window"), keys, values),
                Stores.timestampedWindowStoreWithHeadersBuilder(windows("headers-window"), keys, values),
                Stores.sessionStoreBuilder(Stores.inMemorySessionStore("session", RETENTION), keys, values),
                Stores.sessionStoreWithHeadersBuilder(
                        Stores.inMemorySessionStore("headers-session", RETENTION), keys, values));
    }

    private static WindowBytesStoreSupplier windows(String name) {
        return Stores.inMemoryWindowStore(name, RETENTION, SIZE, false);
    }

    /** Returns a topology that puts each record of the topic "in" into the stores, and forwards it to "out". */
    static StreamsBuilder topology(List<StoreBuilder<?>> stores) {
        StreamsBuilder builder = new StreamsBuilder();
        stores.forEach(builder::addStateStore);
        String[] names = stores.stream().map(StoreBuilder::name).toArray(String[]::new);
        builder.<String, String>stream("in")
                .process(() -> new PutIntoAll(List.of(names)), names)
                .to("out");
        return builder;
    }

    /** Returns queries of all types by a description. */
    static Map<String, Query<?>> queries() {
        Instant from = Instant.ofEpochMilli(100);
        Instant to = Instant.ofEpochMilli(250);
        Map<String, Query<?>> all = new LinkedHashMap<>();
        for (String key : List.of("a", "deleted", "missing")) {
            all.put("key " + key, KeyQuery.withKey(key));
            all.put("timestamped key " + key, TimestampedKeyQuery.withKey(key).skipCache());
            all.put("record of key " + key, TimestampedKeyWithHeadersQuery.withKey(key));
            all.put("latest version " + key, VersionedKeyQuery.withKey(key));
            all.put("version as of " + key, VersionedKeyQuery.withKey(key).asOf(to));
            all.put("versions " + key, MultiVersionedKeyQuery.withKey(key));
            all.put(
                    "ascending versions " + key,
                    MultiVersionedKeyQuery.withKey(key).withAscendingTimestamps());
            all.put(
                    "some versions " + key,
                    MultiVersionedKeyQuery.withKey(key).fromTime(to).toTime(to).withDescendingTimestamps());
            all.put("windows " + key, WindowKeyQuery.withKeyAndWindowStartRange(key, from, to));
            all.put(
                    "records of windows " + key,
                    TimestampedWindowKeyWithHeadersQuery.withKeyAndWindowStartRange(key, from, to));
            all.put("sessions " + key, WindowRangeQuery.withKey(key));
            all.put("records of sessions " + key, TimestampedWindowRangeWithHeadersQuery.withKey(key));
        }
        all.put("all", RangeQuery.withNoBounds());
        all.put("range", RangeQuery.withRange("b", "c").withDescendingKeys());
        all.put("reversed bounds", RangeQuery.withRange("c", "a"));
        all.put("lower bound", RangeQuery.withLowerBound("b").withAscendingKeys());
        all.put("timestamped range", TimestampedRangeQuery.withUpperBound("b"));
        all.put("timestamped descending", TimestampedRangeQuery.withNoBounds().withDescendingKeys());
        all.put("records", TimestampedRangeWithHeadersQuery.withRange("a", null).withDescendingKeys());
        all.put("all windows", WindowRangeQuery.withWindowStartRange(to.minusMillis(50), to));
        all.put(
                "records of all windows",
                TimestampedWindowRangeWithHeadersQuery.withWindowStartRange(to.minusMillis(50), to));
        all.put(
                "reversed interval",
                MultiVersionedKeyQuery.withKey("a").fromTime(to).toTime(from));
        all.put("own type", new QueriedSuppliers.NameQuery());
        return all;
    }

    /** Describes what a call returns, or the class of its exception. */
    static String text(Callable<?> call) {
        try {
            return describe(call.call());
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    private static String describe(Object result) throws Exception {
        if (result instanceof StateQueryResult<?> all) {
            Map<Integer, String> partitions = new TreeMap<>();
            all.getPartitionResults().forEach((partition, one) -> partitions.put(partition, text(() -> one)));
            return partitions + " global " + describe(all.getGlobalResult());
        }
        if (result instanceof QueryResult<?> one) {
            if (one.isFailure() && one.getFailureReason() == FailureReason.UNKNOWN_QUERY_TYPE) {
                // Kafka Streams sets a position for only some of these failures.
                return "UNKNOWN_QUERY_TYPE";
            }
            return (one.isSuccess() ? describe(one.getResult()) : one.getFailureReason()) + " at " + one.getPosition()
                    + (one.getExecutionInfo().isEmpty() ? "" : " with execution info");
        }
        if (result instanceof Iterator<?> entries) {
            List<String> all = new ArrayList<>();
            entries.forEachRemaining(entry -> all.add(String.valueOf(entry)));
            ((AutoCloseable) entries).close();
            return all.toString();
        }
        return String.valueOf(result);
    }

    private static final class PutIntoAll extends ContextualProcessor<String, String, String, String> {
        private final List<String> names;

        PutIntoAll(List<String> names) {
            this.names = names;
        }

        @Override
        public void process(Record<String, String> record) {
            names.forEach(name -> put(name, context().getStateStore(name), record));
            context().forward(record);
        }

        // All stores have strings as keys.
        @SuppressWarnings("unchecked")
        private static void put(String name, StateStore store, Record<String, String> record) {
            long timeMs = record.timestamp();
            Headers headers =
                    new RecordHeaders(record.headers().toArray()).add("store", name.getBytes(StandardCharsets.UTF_8));
            Object value = record.value();
            if (store instanceof TimestampedKeyValueStoreWithHeaders
                    || store instanceof TimestampedWindowStoreWithHeaders
                    || store instanceof SessionStoreWithHeaders) {
                value = store instanceof SessionStore
                        ? AggregationWithHeaders.make(value, headers)
                        : ValueTimestampHeaders.make(value, timeMs, headers);
            } else if (store instanceof TimestampedKeyValueStore || store instanceof TimestampedWindowStore) {
                value = ValueAndTimestamp.make(value, timeMs);
            }
            if (store instanceof VersionedKeyValueStore) {
                ((VersionedKeyValueStore<String, Object>) store).put(record.key(), value, timeMs);
            } else if (store instanceof WindowStore) {
                ((WindowStore<String, Object>) store).put(record.key(), value, timeMs / 100 * 100);
            } else if (store instanceof SessionStore) {
                ((SessionStore<String, Object>) store)
                        .put(new Windowed<>(record.key(), new SessionWindow(timeMs - 5, timeMs)), value);
            } else {
                ((KeyValueStore<String, Object>) store).put(record.key(), value);
            }
        }
    }
}
