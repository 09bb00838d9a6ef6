package org.example.dropin.stores;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.To;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;

/** Tests processors and stores with the mock contexts. Each method returns what it has observed. */
public final class MockPrograms {
    private static final Duration RETENTION = Duration.ofDays(1);
    private static final Serde<String> TEXT = Serdes.String();
    private static final int STEPS = 150;

    private final List<String> seen = new ArrayList<>();
    private final Random random = new Random(44);
    private final MockProcessorContext<String, String> context;

    private MockPrograms(File stateDir) {
        Properties settings = new Properties();
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        context = new MockProcessorContext<>(settings, new TaskId(1, 2), stateDir);
    }

    /** Applies random operations to each kind of in-memory store. */
    public static List<String> inMemoryStores() {
        MockPrograms run = new MockPrograms(null);
        run.keyValues(Stores.inMemoryKeyValueStore("memory"));
        run.keyValues(Stores.lruMap("lru", 3));
        run.windows(Stores.inMemoryWindowStore("windows", RETENTION, Duration.ofMillis(10), false));
        run.windows(Stores.inMemoryWindowStore("duplicates", RETENTION, Duration.ofMillis(10), true));
        run.sessions(Stores.inMemorySessionStore("sessions", RETENTION));
        return run.seen;
    }

    /** Applies random operations to each kind of persistent store. */
    public static List<String> persistentStores() throws IOException {
        Path directory = Files.createTempDirectory("stores");
        MockPrograms run = new MockPrograms(directory.toFile());
        run.keyValues(Stores.persistentKeyValueStore("plain"));
        run.windows(Stores.persistentWindowStore("windows", RETENTION, Duration.ofMillis(10), true));
        run.sessions(Stores.persistentSessionStore("sessions", RETENTION));
        run.walk(
                Stores.timestampedKeyValueStoreBuilder(Stores.persistentTimestampedKeyValueStore("timed"), TEXT, TEXT),
                store -> {
                    store.put(run.key(), ValueAndTimestamp.make(run.value(), run.time()));
                    run.see(store.all());
                });
        run.walk(
                Stores.versionedKeyValueStoreBuilder(
                        Stores.persistentVersionedKeyValueStore("versions", RETENTION), TEXT, TEXT),
                store -> {
                    run.see(store.put(run.key(), run.value(), run.time()));
                    run.see(store.get(run.key()));
                    run.see(store.get(run.key(), run.time()));
                });
        run.walk(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("reopened"), TEXT, TEXT),
                store -> store.put(run.key(), run.value()));
        run.walk(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("reopened"), TEXT, TEXT),
                store -> run.see(store.get(run.key())));
        org.apache.kafka.common.utils.Utils.delete(directory.toFile());
        return run.seen;
    }

    private void keyValues(KeyValueBytesStoreSupplier supplier) {
        see(supplier.metricsScope());
        if (!supplier.get().persistent()) {
            walk(Stores.timestampedKeyValueStoreBuilder(supplier, TEXT, TEXT), store -> {
                store.put(key(), ValueAndTimestamp.make(value(), time()));
                see(store.get(key()));
            });
        }
        walk(Stores.<String, String>keyValueStoreBuilder(supplier, null, null).withLoggingDisabled(), store -> {
            store.put(key(), value());
            see(store.putIfAbsent(key(), "absent"));
            store.putAll(List.of(KeyValue.pair(key(), value())));
            see(store.delete(key()));
            see(store.get(key()));
            see(store.all());
            see(store.range("a", key()));
            see(store.reverseRange(key(), null));
            see(store.prefixScan("a", new StringSerializer()));
        });
    }

    private void windows(WindowBytesStoreSupplier supplier) {
        see(supplier.metricsScope());
        walk(Stores.windowStoreBuilder(supplier, TEXT, TEXT), store -> {
            store.put(key(), value(), time());
            see(store.fetch(key(), time(), 15));
            see(store.backwardFetch(key(), Instant.EPOCH, Instant.ofEpochMilli(time())));
            see(store.fetch("b", "d", time(), 15));
            see(store.backwardFetchAll(time(), 15));
            see(store.all());
        });
    }

    private void sessions(SessionBytesStoreSupplier supplier) {
        see(supplier.metricsScope());
        walk(Stores.sessionStoreBuilder(supplier, TEXT, TEXT), store -> {
            long start = time();
            store.put(
                    new Windowed<>(
                            key(),
                            new org.apache.kafka.streams.kstream.internals.SessionWindow(
                                    start, start + random.nextInt(3))),
                    value());
            see(store.fetchSession(key(), start, start));
            see(store.fetch(key()));
            see(store.findSessions(key(), time(), time()));
            see(store.backwardFetch(key()));
            see(store.findSessions("b", "d", time(), time()));
        });
    }

    private <S extends StateStore> void walk(StoreBuilder<S> builder, Consumer<S> step) {
        S store = builder.withLoggingDisabled().build();
        store.init(context.getStateStoreContext(), store);
        see(List.of(store.name(), store.isOpen(), store.persistent(), context.getStateStore(store.name()) == store));
        for (int i = 0; i < STEPS; i++) {
            step.accept(store);
        }
        store.commit(Map.of());
        store.close();
        see(store.isOpen());
    }

    private String key() {
        return List.of("a", "ab", "b", "c", "d", "e").get(random.nextInt(6));
    }

    private String value() {
        return random.nextInt(5) == 0 ? null : "v" + random.nextInt(100);
    }

    private long time() {
        return random.nextInt(20);
    }

    private void see(Object result) {
        if (result instanceof KeyValueIterator<?, ?> entries) {
            try (entries) {
                List<Object> all = new ArrayList<>();
                entries.forEachRemaining(all::add);
                seen.add(all.toString());
            }
        } else {
            seen.add(String.valueOf(result));
        }
    }

    /** Calls the methods of both contexts. */
    @SuppressWarnings("deprecation")
    public static List<String> contexts() {
        MockProcessorContext<String, Long> context = new MockProcessorContext<>();
        List<Supplier<Object>> reads = new ArrayList<>(List.of(
                context::applicationId,
                context::taskId,
                context::currentStreamTimeMs,
                context::currentSystemTimeMs,
                context::committed,
                context::forwarded,
                () -> context.forwarded("one"),
                () -> context.getStateStore("none"),
                () -> context.recordMetadata().map(RecordMetadata::offset),
                () -> context.scheduledPunctuators().stream()
                        .map(each -> each.getInterval() + " " + each.getType() + each.getStartTime() + each.cancelled())
                        .toList()));
        var old = new org.apache.kafka.streams.processor.MockProcessorContext(new Properties());
        reads.addAll(List.of(
                old::applicationId,
                old::topic,
                old::partition,
                old::offset,
                old::timestamp,
                old::headers,
                old::stateDir,
                old::forwarded,
                () -> old.forwarded("one"),
                () -> old.schedule(Duration.ZERO, PunctuationType.STREAM_TIME, time -> {})));
        List<String> seen = new ArrayList<>();
        reads.forEach(read -> seen.add(outcome(read)));

        context.setCurrentStreamTimeMs(3);
        context.setCurrentSystemTimeMs(4);
        context.setRecordMetadata("topic", 5, 6);
        context.commit();
        context.forward(new Record<>("all", 1L, 7));
        context.forward(new Record<>("first", 2L, 8), "one");
        context.forward(new Record<>("second", 3L, 9), "two");
        context.schedule(Duration.ofSeconds(1), PunctuationType.STREAM_TIME, time -> {})
                .cancel();
        context.schedule(Instant.EPOCH, Duration.ofSeconds(2), PunctuationType.WALL_CLOCK_TIME, time -> {});
        old.forward("early", 0);
        old.setRecordMetadata("topic", 1, 2, new RecordHeaders(), 3);
        old.forward("first", 1, To.child("one"));
        old.forward("second", 2, To.child("two").withTimestamp(9));
        reads.forEach(read -> seen.add(outcome(read)));

        context.resetCommit();
        context.resetForwards();
        old.resetForwards();
        reads.forEach(read -> seen.add(outcome(read)));
        return seen;
    }

    private static String outcome(Supplier<Object> read) {
        try {
            return String.valueOf(read.get());
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }
}
