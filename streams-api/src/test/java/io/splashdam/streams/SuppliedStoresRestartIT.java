package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import io.splashdam.streams.state.DslKeyValueParams;
import io.splashdam.streams.state.DslSessionParams;
import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.DslWindowParams;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.SessionBytesStoreSupplier;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the DSL in supplied stores, which is restarted again and again, with one run in built-in stores. */
@Tag("soak")
class SuppliedStoresRestartIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Serde<String> TEXT = Serdes.String();
    private static final List<String> RESULTS = List.of("count", "windows", "final", "sessions", "join");

    @TempDir
    Path temp;

    /** Hides that its suppliers are built-in, so that the tasks use the stores that these create. */
    public static final class Supplied implements DslStoreSuppliers {
        private static <T> T hidden(Class<T> type, T supplier) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (proxy, method, arguments) -> method.invoke(supplier, arguments)));
        }

        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return hidden(KeyValueBytesStoreSupplier.class, BuiltInDslStoreSuppliers.ROCKS_DB.keyValueStore(params));
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return hidden(WindowBytesStoreSupplier.class, BuiltInDslStoreSuppliers.ROCKS_DB.windowStore(params));
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return hidden(SessionBytesStoreSupplier.class, BuiltInDslStoreSuppliers.ROCKS_DB.sessionStore(params));
        }
    }

    private static Topology topology(String id) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> lines = builder.stream("lines", Consumed.with(TEXT, TEXT));
        KGroupedStream<String, String> keys = lines.groupByKey();
        Duration size = Duration.ofMillis(20);
        Duration grace = Duration.ofMillis(30);
        TimeWindows windows = TimeWindows.ofSizeAndGrace(size, grace);
        List<KStream<?, ?>> results = List.of(
                keys.count().toStream(),
                keys.windowedBy(windows).count().toStream(),
                keys.windowedBy(windows)
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream(),
                keys.windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(4), grace))
                        .count()
                        .toStream(),
                lines.join(
                        lines.mapValues(value -> value + "!"),
                        String::concat,
                        JoinWindows.ofTimeDifferenceAndGrace(size, grace),
                        StreamJoined.with(TEXT, TEXT, TEXT)));
        for (int i = 0; i < results.size(); i++) {
            results.get(i)
                    .map((key, value) -> KeyValue.pair("", key + " " + value))
                    .to(id + "-" + RESULTS.get(i), Produced.with(TEXT, TEXT));
        }
        return builder.build();
    }

    private void run(Splashdam splashdam, String id, Class<?> suppliers, int records) {
        RESULTS.forEach(name -> splashdam.client().createTopicIfAbsent(id + "-" + name, 1, Map.of()));
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                id,
                "state.dir",
                temp.toString(),
                "statestore.cache.max.bytes",
                0,
                "dsl.store.suppliers.class",
                suppliers));
        try (KafkaStreams app = new KafkaStreams(topology(id), new StreamsConfig(settings), Embedded.on(splashdam))) {
            app.start();
            await().atMost(PATIENCE)
                    .until(() -> new Lines(Broker.of(splashdam).client())
                                    .values(id + "-count")
                                    .size()
                            >= records);
        }
    }

    @Test
    void resultsAreThoseOfBuiltInStores() throws IOException {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("lines", 1, Map.of());
            Lines lines = new Lines(Broker.of(splashdam).client());
            Random random = new Random(44);
            int records = 0;
            for (int round = 0; round < 6; round++) {
                for (int i = 0; i < 50; i++, records++) {
                    lines.writeByKey("lines", "k" + random.nextInt(3), "v" + records, records + random.nextInt(5));
                }
                run(splashdam, "own", Supplied.class, records);
                if (round % 2 == 1) {
                    // Without their checkpoints, the stores look as they do after a crash.
                    try (Stream<Path> stores = Files.list(temp.resolve("own/0_0.stores"))) {
                        for (Path store : stores.toList()) {
                            Files.delete(store.resolve(".checkpoint"));
                        }
                    }
                }
            }
            run(splashdam, "reference", BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class, records);

            for (String name : RESULTS) {
                assertThat(lines.values("own-" + name).stream().sorted().toList())
                        .as(name)
                        .isNotEmpty()
                        .isEqualTo(lines.values("reference-" + name).stream()
                                .sorted()
                                .toList());
            }
        }
    }
}
