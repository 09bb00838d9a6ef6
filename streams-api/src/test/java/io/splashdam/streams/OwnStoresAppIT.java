package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.stores.own.FileTrees;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.QueryableStoreType;
import io.splashdam.streams.state.QueryableStoreTypes;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.RocksDBConfigSetter;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.internals.StateStoreProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompactionStyle;
import org.rocksdb.Options;

/** Restarts applications whose stores they have implemented or configured themselves. */
class OwnStoresAppIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Serde<String> TEXT = Serdes.String();

    @TempDir
    Path temp;

    private final Splashdam splashdam = Splashdam.inMemory();
    private final Lines lines = new Lines(Broker.of(splashdam).client());
    private final AtomicBoolean isFailing = new AtomicBoolean();
    private final List<String> events = new CopyOnWriteArrayList<>();

    @BeforeEach
    void createTopic() {
        splashdam.client().createTopicIfAbsent("lines", 1, Map.of());
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private KafkaStreams start(StreamsBuilder builder, Map<String, Object> more) {
        Properties settings = new Properties();
        settings.putAll(Map.of("application.id", "app", "state.dir", temp.toString(), "commit.interval.ms", 5));
        settings.putAll(more);
        KafkaStreams app = new KafkaStreams(builder.build(), new StreamsConfig(settings), Embedded.on(splashdam));
        app.start();
        return app;
    }

    /** Counts keys in a store of the application, and fails after it has counted the key "crash". */
    private StreamsBuilder counting(boolean managesOffsets) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.addStateStore(Stores.keyValueStoreBuilder(
                new FileStore.Description("counts", events, managesOffsets), TEXT, Serdes.Long()));
        builder.stream("lines", Consumed.with(TEXT, TEXT))
                .process(
                        () -> new ContextualProcessor<String, String, Void, Void>() {
                            @Override
                            public void process(Record<String, String> record) {
                                KeyValueStore<String, Long> counts = context().getStateStore("counts");
                                counts.put(record.key(), Objects.requireNonNullElse(counts.get(record.key()), 0L) + 1);
                                if (record.key().equals("crash") && isFailing.get()) {
                                    throw new IllegalStateException("a crash for the test");
                                }
                            }
                        },
                        "counts");
        return builder;
    }

    private void write(String... keys) {
        Stream.of(keys).forEach(key -> lines.writeByKey("lines", key, "x"));
    }

    private static <T> T query(KafkaStreams app, String store, QueryableStoreType<T> type) {
        return app.store(StoreQueryParameters.fromNameAndType(store, type));
    }

    private static void awaitCounts(KafkaStreams app, Map<String, Long> expected) throws InterruptedException {
        assertThat(app.await(State.RUNNING, PATIENCE)).isTrue();
        await().atMost(PATIENCE).untilAsserted(() -> {
            Map<Object, Object> found = new HashMap<>();
            query(app, "counts", QueryableStoreTypes.keyValueStore()).forEach(found::put);
            assertThat(found).isEqualTo(expected);
        });
    }

    @Test
    void storeIsClosedIfItsInitFails() throws InterruptedException {
        events.add(FileStore.FAIL_IN_INIT);
        try (KafkaStreams app = start(counting(false), Map.of())) {
            assertThat(app.await(State.ERROR, PATIENCE)).isTrue();
        }
        assertThat(events).containsExactly("init with 0", "close");
    }

    @Test
    void storeIsKeptAfterACleanStopAndRestoredAfterACrash() throws InterruptedException {
        write("a", "b", "a");
        try (KafkaStreams app = start(counting(false), Map.of())) {
            awaitCounts(app, Map.of("a", 2L, "b", 1L));
        }
        assertThat(events)
                .startsWith("init with 0")
                .endsWith("callback", "close")
                .anyMatch(event -> event.startsWith("commit {app-counts-changelog-0="));

        events.clear();
        isFailing.set(true);
        try (KafkaStreams app = start(counting(false), Map.of())) {
            awaitCounts(app, Map.of("a", 2L, "b", 1L));
            write("crash");
            assertThat(app.await(State.ERROR, PATIENCE)).isTrue();
        }
        assertThat(events).containsExactly("init with 2", "close");

        events.clear();
        isFailing.set(false);
        try (KafkaStreams app = start(counting(false), Map.of())) {
            awaitCounts(app, Map.of("a", 2L, "b", 1L, "crash", 1L));
            assertThat(query(app, "counts", new CountOfPartitions())).isEqualTo(1);
        }
        assertThat(events).startsWith("init with 0", "restore 3");
    }

    @Test
    void storeThatManagesItsOffsetsIsNotWiped() throws InterruptedException {
        write("a", "b");
        isFailing.set(true);
        try (KafkaStreams app = start(counting(true), Map.of())) {
            awaitCounts(app, Map.of("a", 1L, "b", 1L));
            await().atMost(PATIENCE)
                    .until(() -> lines.records("app-counts-changelog") >= 2 && FileStore.committedEntries(temp) == 2);
            write("crash");
            assertThat(app.await(State.ERROR, PATIENCE)).isTrue();
        }

        events.clear();
        isFailing.set(false);
        try (KafkaStreams app = start(counting(true), Map.of())) {
            awaitCounts(app, Map.of("a", 1L, "b", 1L, "crash", 1L));
        }
        assertThat(events).startsWith("init with 2").noneMatch(event -> event.startsWith("restore"));
    }

    private static final class CountOfPartitions implements QueryableStoreType<Object> {
        @Override
        public boolean accepts(StateStore stateStore) {
            return stateStore instanceof ReadOnlyKeyValueStore;
        }

        @Override
        public Object create(StateStoreProvider storeProvider, String storeName) {
            return storeProvider.stores(storeName, this).size();
        }
    }

    /** Counts in a store of the application, in memory, on disk, and in an LRU map. */
    private StreamsBuilder tables() {
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> keys =
                builder.stream("lines", Consumed.with(TEXT, TEXT)).groupByKey();
        keys.count(Materialized.as(new FileStore.Description("counts", events, false)));
        keys.count(Materialized.as(Stores.inMemoryKeyValueStore("heap")));
        keys.count(Materialized.as(Stores.lruMap("lru", 1)));
        keys.count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("disk")
                .withStoreType(Materialized.StoreType.ROCKS_DB));
        return builder;
    }

    @Test
    void tablesOfOneTaskHaveDifferentTypes() throws Exception {
        Map<String, Object> settings = Map.of(
                "default.dsl.store", "in_memory", "rocksdb.config.setter", Setter.class.getName(), "events", events);
        write("a", "b", "a");
        try (KafkaStreams app = start(tables(), settings)) {
            awaitCounts(app, Map.of("a", 2L, "b", 1L));
        }
        assertThat(events)
                .filteredOn(event -> event.startsWith("setter"))
                .containsExactly("setter configures disk", "setter closes disk");
        assertThat(rocksDbOptions())
                .contains(
                        "[CFOptions \"disk\"]",
                        "kCompactionStyleUniversal",
                        "block_size=12345",
                        "max_open_files=77",
                        "atomic_flush=true")
                .doesNotContain("heap");

        FileTrees.delete(temp.resolve("app/0_0.stores"));
        write("c");
        try (KafkaStreams app = start(tables(), settings)) {
            awaitCounts(app, Map.of("a", 2L, "b", 1L, "c", 1L));
            assertThat(app.store("heap").get("a")).isEqualTo(2L);
            assertThat(app.store("disk").get("a")).isEqualTo(2L);
            await().atMost(PATIENCE)
                    .until(() -> app.store("lru").get("a") == null
                            && app.store("lru").get("b") == null);
            assertThat(query(app, "disk", new CountOfPartitions())).isEqualTo(1);
        }
    }

    private String rocksDbOptions() throws IOException {
        try (Stream<Path> files = Files.list(temp.resolve("app/0_0"))) {
            return Files.readString(
                    files.filter(file -> file.getFileName().toString().startsWith("OPTIONS"))
                            .max(Comparator.naturalOrder())
                            .orElseThrow());
        }
    }

    /** Changes options of the table, of the column family and of the database. */
    public static final class Setter implements RocksDBConfigSetter {
        private List<String> events = List.of();

        @Override
        @SuppressWarnings("unchecked")
        public void setConfig(String storeName, Options options, Map<String, Object> configs) {
            events = (List<String>) configs.get("events");
            events.add("setter configures " + storeName);
            options.setTableFormatConfig(((BlockBasedTableConfig) options.tableFormatConfig()).setBlockSize(12345));
            options.setCompactionStyle(CompactionStyle.UNIVERSAL)
                    .setMaxOpenFiles(77)
                    .setAtomicFlush(false);
        }

        @Override
        public void close(String storeName, Options options) {
            events.add("setter closes " + storeName);
        }
    }
}
