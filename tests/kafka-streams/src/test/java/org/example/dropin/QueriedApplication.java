package org.example.dropin;

import static org.example.dropin.QueriedStores.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/** Queries running applications. The arguments are the broker's address, a scenario, and the file for what it observes. */
public final class QueriedApplication {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String bootstrap;
    private final Path directory;
    private final List<String> seen = Collections.synchronizedList(new ArrayList<>());
    private final Position written = Position.emptyPosition();

    private QueriedApplication(String bootstrap, Path directory) {
        this.bootstrap = bootstrap;
        this.directory = directory;
    }

    /** Runs a scenario. Only "restoreHeaders" continues an earlier one on the same broker. */
    public static void main(String[] arguments) throws Exception {
        Path result = Path.of(arguments[2]).toAbsolutePath();
        QueriedApplication program = new QueriedApplication(arguments[0], Files.createTempDirectory("app"));
        if (!arguments[1].equals("restoreHeaders")) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
                admin.createTopics(List.of(
                                new NewTopic("in", 2, (short) 1),
                                new NewTopic("out", 1, (short) 1),
                                new NewTopic("global", 1, (short) 1)))
                        .all()
                        .get();
            }
        }
        switch (arguments[1]) {
            case "queries" -> program.queries();
            case "isolation" -> program.isolation();
            case "standby" -> program.standby(false);
            case "standbyPosition" -> program.standby(true);
            case "restart" -> program.restart();
            case "upgradeToHeaders" -> program.upgradeToHeaders();
            case "restoreHeaders" -> program.runWithHeaders(false);
            default -> throw new IllegalArgumentException("There is no scenario " + arguments[1]);
        }
        Files.write(result, program.seen);
    }

    private KafkaStreams create(StreamsBuilder builder, String instance, Map<String, Object> more) {
        Properties settings = QueriedStores.settings();
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        settings.put(StreamsConfig.STATE_DIR_CONFIG, directory.resolve(instance).toString());
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 100);
        settings.put("consumer.heartbeat.interval.ms", 200);
        settings.putAll(more);
        return new KafkaStreams(builder.build(), settings);
    }

    private static void close(KafkaStreams streams) {
        streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    /** Writes a record to a partition, which need not be that of the default partitioner. */
    private void write(int partition, String key, String value, long timeMs) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            var record = new ProducerRecord<>(
                    "in", partition, timeMs, key, value, List.of(new RecordHeader("h", new byte[] {(byte) partition})));
            written.withComponent("in", partition, producer.send(record).get().offset());
        }
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!text(condition).equals("true")) {
            if (System.nanoTime() > deadlineNs) {
                throw new IllegalStateException("Timed out waiting for " + what + ": " + text(condition));
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private static StateQueryRequest<Object> key(String store, String key) {
        return StateQueryRequest.inStore(store).withQuery(KeyQuery.withKey(key));
    }

    private void awaitWritten(KafkaStreams streams, String store) throws Exception {
        StateQueryRequest<Object> request =
                key(store, "a").withPartitions(Set.of(0, 1)).withPositionBound(PositionBound.at(written));
        await(
                store + " to reach " + written,
                () -> streams.state() == KafkaStreams.State.RUNNING
                        && streams.query(request).getPartitionResults().values().stream()
                                .allMatch(QueryResult::isSuccess));
    }

    private void see(String what, Callable<?> call) {
        seen.add(what + ": " + text(call));
    }

    private static StoreQueryParameters<ReadOnlyKeyValueStore<String, String>> keyValues(String store) {
        return StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.keyValueStore());
    }

    private void queries() throws Exception {
        List<StoreBuilder<?>> stores = new ArrayList<>(QueriedStores.builders(null, null));
        stores.addAll(0, QueriedSuppliers.builders());
        StreamsBuilder builder = QueriedStores.topology(stores);
        builder.stream("in").toTable(Materialized.as(QueriedSuppliers.keyValues("own-table")));
        builder.globalTable("global", Materialized.as("global"));
        KafkaStreams streams = create(builder, "one", Map.of(StreamsConfig.NUM_STREAM_THREADS_CONFIG, 2));
        see("query before the start", () -> streams.query(key("plain", "a")));
        see("store before the start", () -> streams.store(keyValues("plain")));
        CompletableFuture<String> inListener = new CompletableFuture<>();
        streams.setStateListener((state, before) -> {
            if (state == KafkaStreams.State.RUNNING) {
                inListener.complete(text(() -> streams.store(keyValues("plain")).get("missing")));
            }
        });
        streams.start();
        ReadOnlyKeyValueStore<String, String> early = streams.store(keyValues("plain"));
        see("in the listener", inListener::get);
        write(0, "a", "1", 110);
        write(0, "a", "2", 230);
        write(0, "b", "3", 240);
        write(1, "c", "4", 150);
        awaitWritten(streams, "plain");
        // In Kafka Streams, a query can run between the updates of two stores.
        await(
                "the last store",
                () -> !text(() -> read(
                                streams.store(StoreQueryParameters.fromNameAndType(
                                        "headers-session", QueryableStoreTypes.sessionStore())),
                                "c"))
                        .equals("[]"));
        for (StoreBuilder<?> store : stores) {
            QueriedStores.queries()
                    .forEach((what, query) -> see(
                            store.name() + ", " + what,
                            () -> streams.query(
                                    StateQueryRequest.inStore(store.name()).withQuery(query))));
            seeViews(streams, store.name());
        }
        seeOptions(streams);
        close(streams);
        see("query after the end", () -> streams.query(key("plain", "a")));
        see("store after the end", () -> streams.store(keyValues("plain")));
        see("old view after the end", () -> early.get("a"));
    }

    private void seeViews(KafkaStreams streams, String store) {
        List<QueryableStoreType<?>> types = List.of(
                QueryableStoreTypes.keyValueStore(),
                QueryableStoreTypes.timestampedKeyValueStore(),
                QueryableStoreTypes.timestampedKeyValueStoreWithHeaders(),
                QueryableStoreTypes.windowStore(),
                QueryableStoreTypes.timestampedWindowStore(),
                QueryableStoreTypes.timestampedWindowStoreWithHeaders(),
                QueryableStoreTypes.sessionStore(),
                QueryableStoreTypes.sessionStoreWithHeaders());
        for (QueryableStoreType<?> type : types) {
            Object view = streams.store(StoreQueryParameters.fromNameAndType(store, type));
            for (String key : List.of("a", "b", "c")) {
                see(store + " as type " + types.indexOf(type) + ", " + key, () -> read(view, key));
            }
        }
    }

    // All stores have strings as keys.
    @SuppressWarnings("unchecked")
    private static Object read(Object view, String key) {
        if (view instanceof ReadOnlyWindowStore) {
            return ((ReadOnlyWindowStore<String, ?>) view).fetch(key, Instant.EPOCH, Instant.ofEpochMilli(500));
        }
        return view instanceof ReadOnlySessionStore
                ? ((ReadOnlySessionStore<String, ?>) view).fetch(key)
                : ((ReadOnlyKeyValueStore<String, ?>) view).get(key);
    }

    private void seeOptions(KafkaStreams streams) {
        PositionBound ahead = PositionBound.at(written.copy().withComponent("in", 1, 99));
        see("bound", () -> streams.query(key("plain", "a").withPositionBound(ahead)));
        see(
                "bound of an active task",
                () -> streams.query(key("plain", "a").withPositionBound(ahead).requireActive()));
        see(
                "partitions",
                () -> streams.query(
                        key("plain", "c").withPartitions(Set.of(1, 2)).enableExecutionInfo()));
        see("only result", () -> streams.query(key("plain", "a")).getOnlyPartitionResult());
        see("position", () -> streams.query(key("plain", "a")).getPosition());
        see(
                "own table",
                () -> streams.query(
                        StateQueryRequest.inStore("own-table").withQuery(new QueriedSuppliers.NameQuery())));
        see("unknown store", () -> streams.query(key("unknown", "a")));
        see("unknown view", () -> streams.store(keyValues("unknown")));
        see("global store", () -> streams.query(key("global", "a")));
        see("global view", () -> streams.store(keyValues("global")).all());
        see("null key", () -> streams.store(keyValues("plain")).get(null));
        see("count", () -> streams.store(keyValues("plain")).approximateNumEntries());
        for (int partition = 0; partition < 3; partition++) {
            var view = streams.store(keyValues("plain").withPartition(partition));
            see("view of partition " + partition, view::all);
        }
    }

    private static StreamsBuilder persistent() {
        return QueriedStores.topology(
                List.of(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("plain"), null, null)));
    }

    /** Commits by closing the application, and then processes records that are not committed for a long time. */
    private void isolation() throws Exception {
        Map<String, Object> settings = Map.of(
                "processing.guarantee",
                "exactly_once_v2",
                "enable.transactional.statestores",
                true,
                "default.interactive.query.isolation.level",
                "READ_COMMITTED",
                "commit.interval.ms",
                50_000,
                "producer.transaction.timeout.ms",
                60_000);
        write(0, "a", "old", 1);
        write(0, "b", "old", 1);
        write(1, "c", "old", 1);
        for (boolean isFirst : List.of(true, false)) {
            KafkaStreams streams = create(persistent(), "one", settings);
            streams.start();
            await("the start", () -> streams.state() == KafkaStreams.State.RUNNING);
            ReadOnlyKeyValueStore<String, String> view = streams.store(keyValues("plain"));
            ReadOnlyKeyValueStore<String, String> latest = view.readOnly(IsolationLevel.READ_UNCOMMITTED);
            if (isFirst) {
                await("the records", () -> latest.get("b") != null && latest.get("c") != null);
            } else {
                seeUncommitted(streams, view, latest);
            }
            close(streams);
        }
    }

    private void seeUncommitted(
            KafkaStreams streams,
            ReadOnlyKeyValueStore<String, String> view,
            ReadOnlyKeyValueStore<String, String> latest)
            throws Exception {
        write(0, "a", "new", 2);
        write(0, "b", null, 2);
        write(0, "d", "new", 2);
        await("the records", () -> latest.get("d") != null);
        for (String key : List.of("a", "b", "d")) {
            StateQueryRequest<Object> request = key("plain", key).withPartitions(Set.of(0));
            see("views of " + key, () -> view.get(key) + " " + latest.get(key));
            see(
                    "committed " + key,
                    () -> streams.query(request).getPartitionResults().get(0).getResult());
            see("uncommitted " + key, () -> streams.query(request.withIsolationLevel(IsolationLevel.READ_UNCOMMITTED)));
            see(
                    "bound of " + key,
                    () -> streams.query(request.withPositionBound(PositionBound.at(written)))
                            .getOnlyPartitionResult()
                            .getFailureReason());
        }
        see(
                "committed range",
                () -> streams.store(keyValues("plain").withPartition(0)).all());
    }

    private void standby(boolean hasPosition) throws Exception {
        Map<String, Object> settings = Map.of(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG, 1);
        KafkaStreams one = create(persistent(), "one", settings);
        KafkaStreams two = create(persistent(), "two", settings);
        one.start();
        two.start();
        write(0, "a", "1", 1);
        write(1, "a", "2", 1);
        for (KafkaStreams streams : List.of(one, two)) {
            Callable<List<String>> values =
                    () -> streams.query(key("plain", "a")).getPartitionResults().values().stream()
                            .map(result -> String.valueOf(result.getResult()))
                            .toList();
            Callable<List<String>> active =
                    () -> streams.query(key("plain", "a").requireActive()).getPartitionResults().values().stream()
                            .map(result -> result.isSuccess()
                                    ? "success"
                                    : result.getFailureReason().name())
                            .sorted()
                            .toList();
            await(
                    "an active task and a standby",
                    () -> values.call().equals(List.of("1", "2"))
                            && active.call().equals(List.of("NOT_ACTIVE", "success"))
                            && streams.store(keyValues("plain")).approximateNumEntries() == 1);
            see(
                    "entries with stale stores",
                    () -> streams.store(keyValues("plain").enableStaleStores()).approximateNumEntries());
            if (hasPosition) {
                awaitWritten(streams, "plain");
                see(
                        "with a bound",
                        () -> streams.query(key("plain", "a").withPositionBound(PositionBound.at(written))));
            }
        }
        close(one);
        close(two);
    }

    /** Restarts with an empty directory, and queries a store that is behind the cache of a table. */
    private void restart() throws Exception {
        write(0, "a", "1", 1);
        write(1, "b", "2", 1);
        for (String instance : List.of("one", "two")) {
            StreamsBuilder builder = new StreamsBuilder();
            builder.<String, String>table("in", Materialized.as("cached"))
                    .mapValues(value -> value + "!", Materialized.as("behind"));
            KafkaStreams streams = create(builder, instance, Map.of(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 600_000));
            streams.start();
            awaitWritten(streams, "cached");
            for (String store : List.of("cached", "behind")) {
                see(
                        instance + " " + store,
                        () -> streams.query(key(store, "a")
                                .withPartitions(Set.of(0))
                                .withPositionBound(PositionBound.at(written))));
            }
            close(streams);
        }
    }

    /** Fills stores without headers, and continues in the same directory with stores that have headers. */
    private void upgradeToHeaders() throws Exception {
        write(0, "old", "1", 110);
        write(1, "other", "2", 110);
        List<StoreBuilder<?>> stores = List.of(
                Stores.timestampedKeyValueStoreBuilder(Stores.persistentTimestampedKeyValueStore("values"), null, null),
                Stores.timestampedWindowStoreBuilder(
                        Stores.persistentTimestampedWindowStore(
                                "windows", QueriedStores.RETENTION, QueriedStores.SIZE, false),
                        null,
                        null),
                Stores.sessionStoreBuilder(
                        Stores.persistentSessionStore("sessions", QueriedStores.RETENTION), null, null));
        KafkaStreams streams = create(QueriedStores.topology(stores), "one", Map.of());
        streams.start();
        awaitWritten(streams, "values");
        close(streams);
        runWithHeaders(true);
    }

    private void runWithHeaders(boolean isWriting) throws Exception {
        List<StoreBuilder<?>> stores = List.of(
                Stores.timestampedKeyValueStoreWithHeadersBuilder(
                        Stores.persistentTimestampedKeyValueStoreWithHeaders("values"), null, null),
                Stores.timestampedWindowStoreWithHeadersBuilder(
                        Stores.persistentTimestampedWindowStoreWithHeaders(
                                "windows", QueriedStores.RETENTION, QueriedStores.SIZE, false),
                        null,
                        null),
                Stores.sessionStoreWithHeadersBuilder(
                        Stores.persistentSessionStoreWithHeaders("sessions", QueriedStores.RETENTION), null, null));
        KafkaStreams streams = create(QueriedStores.topology(stores), "one", Map.of());
        streams.start();
        if (isWriting) {
            write(0, "new", "3", 220);
        }
        List<Object> views = List.of(
                streams.store(StoreQueryParameters.fromNameAndType(
                        "values", QueryableStoreTypes.timestampedKeyValueStoreWithHeaders())),
                streams.store(StoreQueryParameters.fromNameAndType(
                        "windows", QueryableStoreTypes.timestampedWindowStoreWithHeaders())),
                streams.store(StoreQueryParameters.fromNameAndType(
                        "sessions", QueryableStoreTypes.sessionStoreWithHeaders())));
        for (Object view : views) {
            await("the new entry", () -> text(() -> read(view, "new")).contains("=3"));
            see("old", () -> read(view, "old"));
            see("new", () -> read(view, "new"));
        }
        close(streams);
    }
}
