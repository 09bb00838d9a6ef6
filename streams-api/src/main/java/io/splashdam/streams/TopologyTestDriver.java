package io.splashdam.streams;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.app.FoundSources;
import io.splashdam.streams.engine.app.StartChecks;
import io.splashdam.streams.engine.plan.Catalog;
import io.splashdam.streams.engine.plan.Draft;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.Planner;
import io.splashdam.streams.engine.plan.Semantics;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.stores.StoreViews;
import io.splashdam.streams.engine.stores.TableFormats;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.testing.DriverTasks;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.testing.PatternSources;
import io.splashdam.streams.engine.testing.StoredRecord;
import io.splashdam.streams.engine.testing.TemporaryStores;
import io.splashdam.streams.engine.testing.UnreadOutputs;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.LogAndContinueExceptionHandler;
import io.splashdam.streams.kstream.internals.WindowSize;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.SessionStoreWithHeaders;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStoreWithHeaders;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.TimestampedWindowStoreWithHeaders;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.ValueTimestampHeaders;
import io.splashdam.streams.state.VersionedKeyValueStore;
import io.splashdam.streams.state.WindowStore;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs a topology without broker and threads, record by record.
 *
 * <pre>{@code
 * try (TopologyTestDriver driver = new TopologyTestDriver(topology)) {
 *     TestInputTopic<String, String> lines = driver.createInputTopic("lines", Serdes.String(), Serdes.String());
 *     TestOutputTopic<String, Long> counts = driver.createOutputTopic("counts", Serdes.String(), Serdes.Long());
 *     lines.pipeInput("a b a");
 *     assertThat(counts.readKeyValuesToMap()).isEqualTo(Map.of("a", 2L, "b", 1L));
 * }
 * }</pre>
 *
 * <p>The driver commits after each record. Topics have one partition and need not be created. Must be used by the
 * test's thread only.
 *
 * <p>In {@code kafka-streams-test-utils}, all nodes run in one task and share its stream time, and repartition topics
 * can be read, as in the driver of Kafka Streams. In {@code splashdam-streams-api}, and with watermarks, the driver
 * runs the plan of an embedded application: each sub-topology has its own task, and records are repartitioned in
 * memory unless only topics keep their order.
 */
public class TopologyTestDriver implements Closeable {
    /** The cache size with which tables forward every update. */
    public static final long NO_CACHE = 0;

    private static final long CACHE_BYTES = 1 << 20;

    /** Kafka's default has this length, which counts for the limit of bytes in {@code suppress}. */
    private static final String APPLICATION =
            Profile.isKafkaStreams() ? "dummy-topology-test-driver-app-id-1000000000" : "test";

    private final EngineConfig config;
    private final @Nullable TimestampExtractor defaultExtractor;
    private final MemoryLog log = new MemoryLog(1);
    private final GlobalStores globals;
    private final DefaultSerdes serdes;
    private final Semantics semantics;
    private final TemporaryStores stores = new InMemory();
    private final DriverTasks tasks;
    private final UnreadOutputs outputs = new UnreadOutputs(log);
    private ProcessorTopology topology;

    /** The tasks begin at once, unless patterns wait for topics. */
    private boolean isBegun;

    /** Creates a driver whose wall clock starts at 0, or at the current time in {@code kafka-streams-test-utils}. */
    public TopologyTestDriver(Topology topology) {
        this(topology, Profile.isKafkaStreams() ? null : Instant.EPOCH);
    }

    /**
     * Creates a driver with the settings of an application. No setting is required. Its wall clock starts at the
     * current time.
     */
    public TopologyTestDriver(Topology topology, Properties settings) {
        this(topology, settings, null);
    }

    /** Creates a driver whose wall clock starts at the given time, or at the current time if that is null. */
    public TopologyTestDriver(Topology topology, @Nullable Instant initialWallClockTime) {
        this(topology, new Properties(), initialWallClockTime);
    }

    /** Creates a driver with the settings of an application and a wall-clock time. No setting is required. */
    public TopologyTestDriver(Topology topology, Properties settings, @Nullable Instant initialWallClockTime) {
        this(
                topology.processors(),
                parsed(topology, settings),
                Objects.requireNonNullElseGet(initialWallClockTime, InstantSource.system()::instant)
                        .toEpochMilli());
    }

    private static AppSettings parsed(Topology topology, Properties settings) {
        Map<String, Object> all = StreamsConfig.flattened(settings);
        all.putIfAbsent(StreamsConfig.APPLICATION_ID_CONFIG, APPLICATION);
        all.putIfAbsent(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "none:1");
        AppSettings parsed = new AppSettings(Topology.settingsFor(topology, all));
        parsed.logWarnings(null, false);
        return parsed;
    }

    private TopologyTestDriver(ProcessorTopology topology, AppSettings settings, long initialMs) {
        this(
                checked(topology, settings),
                new EngineConfig(
                                settings.applicationId(),
                                settings.serdes(),
                                OffsetReset.EARLIEST,
                                settings.maxCacheBytes(),
                                Long.MAX_VALUE)
                        .withHandlers(settings.handlers()),
                settings.timestampExtractor(),
                initialMs);
    }

    private static ProcessorTopology checked(ProcessorTopology topology, AppSettings settings) {
        StartChecks.checkNames(topology, settings);
        return topology;
    }

    /**
     * Creates a driver with default serdes and a wall-clock time in milliseconds since 1970. Kafka Streams does not
     * have this constructor.
     */
    public TopologyTestDriver(
            Topology topology,
            @Nullable Serde<?> defaultKeySerde,
            @Nullable Serde<?> defaultValueSerde,
            long initialMs) {
        this(topology, defaultKeySerde, defaultValueSerde, initialMs, CACHE_BYTES);
    }

    /**
     * Creates a driver with a cache size in bytes, which may be {@link #NO_CACHE}. Kafka Streams does not have this
     * constructor.
     */
    public TopologyTestDriver(
            Topology topology,
            @Nullable Serde<?> defaultKeySerde,
            @Nullable Serde<?> defaultValueSerde,
            long initialMs,
            long cacheBytes) {
        this(topology, defaultKeySerde, defaultValueSerde, initialMs, cacheBytes, ExceptionHandlers.failing());
    }

    /** Creates a driver with exception handlers. Kafka Streams does not have this constructor. */
    public TopologyTestDriver(
            Topology topology,
            @Nullable Serde<?> defaultKeySerde,
            @Nullable Serde<?> defaultValueSerde,
            long initialMs,
            long cacheBytes,
            ExceptionHandlers handlers) {
        this(
                topology.processors(),
                new EngineConfig(
                                APPLICATION,
                                new DefaultSerdes(
                                        topology.dslGraph().declaredSerde(true, defaultKeySerde),
                                        topology.dslGraph().declaredSerde(false, defaultValueSerde)),
                                OffsetReset.EARLIEST,
                                cacheBytes,
                                Long.MAX_VALUE)
                        .withHandlers(handlers),
                null,
                initialMs);
    }

    TopologyTestDriver(
            ProcessorTopology topology,
            EngineConfig config,
            @Nullable TimestampExtractor defaultExtractor,
            long initialMs) {
        boolean isOneTask = Profile.isKafkaStreams() && !topology.hasWatermarks();
        ProcessorTopology formatted =
                TableFormats.apply(topology, config.serdes().appConfigs());
        PatternSources patterns = new PatternSources();
        this.topology = isOneTask ? patterns.replacePatterns(formatted.merged()) : formatted;
        this.config = config;
        this.semantics = isOneTask
                ? Semantics.ofKafkaStreams(config.applicationId(), config.serdes())
                : Semantics.embedded(config.applicationId(), null, config.serdes());
        this.defaultExtractor = defaultExtractor;
        this.serdes = config.serdes();
        serdes.registry().inMemory();
        RequiredSerdes.check(topology, serdes, !isOneTask);
        // In the driver of Kafka Streams, global stores skip unreadable records regardless of the settings.
        ExceptionHandlers ofGlobals = topology.globals().isEmpty()
                ? config.handlers()
                : config.handlers().withDeserialization(new LogAndContinueExceptionHandler());
        this.globals =
                new GlobalStores(config.applicationId(), formatted, serdes, ofGlobals, config.metrics(), log, stores);
        this.tasks = new DriverTasks(config, log, globals, patterns, initialMs);
        globals.open(initialMs);
        if (FoundSources.patterns(this.topology).isEmpty()) {
            begin();
        }
    }

    private void begin() {
        if (isBegun) {
            return;
        }
        isBegun = true;
        topology = FoundSources.of(topology, config.applicationId(), defaultExtractor, log::topics);
        Draft draft = Planner.layOut(topology, semantics, Catalog.ofNewApplication(log::partitionCount));
        ExecutionPlan plan = Planner.plan(draft, List.of());
        topology = plan.topology();
        tasks.start(plan, stores);
    }

    /** Returns the metrics of the tasks, and those that processors have added. */
    public Map<MetricName, ? extends Metric> metrics() {
        return config.metrics().metrics();
    }

    /** Returns an input topic with serdes. Kafka Streams does not have this method. */
    public <K, V> TestInputTopic<K, V> createInputTopic(String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        return input(topic, keySerde.serializer(), valueSerde.serializer(), null, Duration.ZERO);
    }

    /**
     * Returns an input topic whose time begins at that of the wall clock. In {@code splashdam-streams-api}, topics for a
     * pattern must be created before the first record. Writing to a topic that the topology does not read throws an {@link IllegalArgumentException}.
     */
    public <K, V> TestInputTopic<K, V> createInputTopic(
            String topic, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        return createInputTopic(
                topic, keySerializer, valueSerializer, Instant.ofEpochMilli(tasks.nowMs()), Duration.ZERO);
    }

    /** Returns an input topic whose time advances by {@code autoAdvance} with each record that has no timestamp. */
    public <K, V> TestInputTopic<K, V> createInputTopic(
            String topic,
            Serializer<K> keySerializer,
            Serializer<V> valueSerializer,
            Instant startTimestamp,
            Duration autoAdvance) {
        Objects.requireNonNull(startTimestamp, "startTimestamp cannot be null");
        return input(topic, keySerializer, valueSerializer, startTimestamp, autoAdvance);
    }

    private <K, V> TestInputTopic<K, V> input(
            String topic,
            Serializer<K> keySerializer,
            Serializer<V> valueSerializer,
            @Nullable Instant start,
            Duration autoAdvance) {
        Objects.requireNonNull(topic, "topicName cannot be null");
        if (!isBegun) {
            // This creates the topic, so that a pattern finds it.
            log.partitionCount(topic);
        }
        return new TestInputTopic<>(this, topic, keySerializer, valueSerializer, start, autoAdvance);
    }

    /** Returns an output topic. */
    public <K, V> TestOutputTopic<K, V> createOutputTopic(
            String topic, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        return new TestOutputTopic<>(this, topic, keyDeserializer, valueDeserializer);
    }

    /** Returns an output topic with serdes. Kafka Streams does not have this method. */
    public <K, V> TestOutputTopic<K, V> createOutputTopic(String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        return createOutputTopic(topic, keySerde.deserializer(), valueSerde.deserializer());
    }

    /** Returns the sum of the metric {@code dropped-records-total} of all tasks. Kafka Streams does not have this method. */
    public long droppedRecords() {
        return tasks.droppedRecords();
    }

    /** Returns the topics that the topology has written to, including changelogs. */
    public Set<String> producedTopicNames() {
        return log.producedTopics();
    }

    /**
     * Returns the time of the driver's wall clock in milliseconds since 1970. Kafka Streams does not have this
     * method.
     */
    public long nowMs() {
        return tasks.nowMs();
    }

    /** Advances the wall clock, and runs the punctuations that are due. */
    public void advanceWallClockTime(Duration by) {
        if (Objects.requireNonNull(by, "advance cannot be null").isNegative()) {
            throw new IllegalArgumentException("Expected an advance of at least 0, but found " + by);
        }
        begin();
        tasks.advanceWallClock(by.toMillis());
    }

    /**
     * Returns a store, whose values have no timestamps. The next record sees what the test writes to it. This method
     * and those for each kind of store return null if no task has such a store.
     */
    @SuppressWarnings("TypeParameterUnusedInFormals") // The caller names the kind of store.
    public <S extends StateStore> S getStateStore(String name) {
        return ofKind(StateStore.class, name, StoreViews::plain);
    }

    // The caller names the types of the store. The result is not annotated, because few tests expect null.
    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"})
    private <S> S ofKind(Class<?> kind, String name, View view) {
        begin();
        boolean exists = globals.store(name) != null || tasks.store(name).isPresent();
        StateStore store = exists ? view(name, view) : null;
        return kind.isInstance(store) ? (S) store : null;
    }

    /** Returns all stores by name. Their values have timestamps if the stores keep them. */
    public Map<String, StateStore> getAllStateStores() {
        Map<String, StateStore> all = new TreeMap<>();
        topology.storeNames().forEach(name -> all.put(name, ofKind(StateStore.class, name, StoreViews::of)));
        return all;
    }

    /** Returns a key-value store. */
    public <K, V> KeyValueStore<K, V> getKeyValueStore(String name) {
        return ofKind(KeyValueStore.class, name, StoreViews::plain);
    }

    /** Returns a key-value store with the timestamps of its values. */
    public <K, V> KeyValueStore<K, ValueAndTimestamp<V>> getTimestampedKeyValueStore(String name) {
        return ofKind(TimestampedKeyValueStore.class, name, StoreViews::timestamped);
    }

    /** Returns a versioned store. */
    public <K, V> VersionedKeyValueStore<K, V> getVersionedKeyValueStore(String name) {
        return ofKind(VersionedKeyValueStore.class, name, StoreViews::plain);
    }

    /** Returns a window store. */
    public <K, V> WindowStore<K, V> getWindowStore(String name) {
        return ofKind(WindowStore.class, name, StoreViews::plain);
    }

    /** Returns a window store with the timestamps of its values. */
    public <K, V> WindowStore<K, ValueAndTimestamp<V>> getTimestampedWindowStore(String name) {
        return ofKind(TimestampedWindowStore.class, name, StoreViews::timestamped);
    }

    /** Returns a session store. */
    public <K, V> SessionStore<K, V> getSessionStore(String name) {
        return ofKind(SessionStore.class, name, StoreViews::plain);
    }

    /** Returns a key-value store with headers, or null if the store is of another kind. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> @Nullable KeyValueStore<K, ValueTimestampHeaders<V>> getTimestampedKeyValueStoreWithHeaders(
            String name) {
        return view(name, StoreViews::of) instanceof TimestampedKeyValueStoreWithHeaders<?, ?> store
                ? (TimestampedKeyValueStoreWithHeaders<K, V>) store
                : null;
    }

    /** Returns a window store with headers, or null if the store is of another kind. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> @Nullable WindowStore<K, ValueTimestampHeaders<V>> getTimestampedWindowStoreWithHeaders(String name) {
        return view(name, StoreViews::of) instanceof TimestampedWindowStoreWithHeaders<?, ?> store
                ? (TimestampedWindowStoreWithHeaders<K, V>) store
                : null;
    }

    /** Returns a session store with headers, or null if the store is of another kind. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> @Nullable SessionStoreWithHeaders<K, V> getSessionStoreWithHeaders(String name) {
        return view(name, StoreViews::of) instanceof SessionStoreWithHeaders<?, ?> store
                ? (SessionStoreWithHeaders<K, V>) store
                : null;
    }

    /** One of the ways to see a store in {@link StoreViews}. */
    private interface View {
        StateStore of(RawStore store, Codec<?> keySerde, Codec<?> valueSerde, WindowSize windowSize, Runnable dropped);
    }

    private StateStore view(String name, View view) {
        begin();
        StoreSerdes chosen = topology.storeSerdes(name);
        return view.of(
                store(name),
                Codecs.forStore(serdes.key(name, chosen.key()), topology.storeTopic(config.applicationId(), name)),
                Codecs.forStoreValues(
                        serdes.value(name, chosen.value()),
                        topology.storeTopic(config.applicationId(), name),
                        topology.hasHeaders(name)),
                chosen.windowSize(),
                () -> {});
    }

    /** There are one partition and one thread. */
    private RawStore store(String name) {
        SharedStore shared = globals.store(name);
        return shared != null
                ? shared.read(store -> store)
                : tasks.store(name).orElseThrow(() -> new IllegalArgumentException("No task uses store " + name));
    }

    void pipe(String topic, StoredRecord record) {
        begin();
        if (!tasks.reads(topic) && !globals.reads(topic)) {
            throw new IllegalArgumentException("Unknown topic: " + topic);
        }
        outputs.skipNextAppended(topic);
        tasks.pipe(topic, record);
    }

    /** Returns a serializer or deserializer of a test's topic, with the registry in memory if it needs one. */
    <S> S bind(S side, boolean isKey) {
        return serdes.registry().bindSide(side, isKey ? Role.OUTPUT_KEY : Role.OUTPUT_VALUE);
    }

    @Nullable
    StoredRecord peek(String topic) {
        return outputs.peek(topic);
    }

    @Nullable
    StoredRecord take(String topic) {
        return outputs.take(topic);
    }

    long unread(String topic) {
        return outputs.count(topic);
    }

    @Override
    public void close() {
        tasks.close();
        globals.close();
        stores.deleteFiles();
        config.metrics().drops().takeUnreported(tasks.nowMs(), true).stream()
                .filter(dropped -> dropped.cause() != DroppedRecords.Cause.SAVED_LATE)
                .forEach(dropped ->
                        LoggerFactory.getLogger(TopologyTestDriver.class).warn("{}", dropped));
    }

    private final class InMemory extends TemporaryStores {

        @Override
        public @Nullable SharedStore shared(String store) {
            return globals.store(store);
        }
    }
}
