package io.splashdam.streams;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.app.FoundSources;
import io.splashdam.streams.engine.app.StartChecks;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.Catalog;
import io.splashdam.streams.engine.plan.Draft;
import io.splashdam.streams.engine.plan.DriverPlan;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.Planner;
import io.splashdam.streams.engine.plan.Semantics;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.stores.StoreViews;
import io.splashdam.streams.engine.stores.TableFormats;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.testing.PatternSources;
import io.splashdam.streams.engine.testing.StoredRecord;
import io.splashdam.streams.engine.testing.TemporaryStores;
import io.splashdam.streams.engine.testing.UnprocessedRecords;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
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
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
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
 * can be read, as in the driver of Kafka Streams. In {@code splashdam-streams-api}, and with watermarks, each
 * sub-topology has its own task, and records are repartitioned in memory.
 */
public class TopologyTestDriver implements Closeable {
    /** The cache size with which tables forward every update. */
    public static final long NO_CACHE = 0;

    private static final BitSet NONE = new BitSet();
    private static final long CACHE_BYTES = 1 << 20;

    /** Kafka's default has this length, which counts for the limit of bytes in {@code suppress}. */
    private static final String APPLICATION =
            Profile.isKafkaStreams() ? "dummy-topology-test-driver-app-id-1000000000" : "test";

    private final EngineConfig config;
    private final @Nullable TimestampExtractor defaultExtractor;
    private final MemoryLog log = new MemoryLog(1);
    private final GlobalStores globals;
    private ProcessorTopology topology;
    private boolean isBegun;
    private boolean isTimed; // at once, unless patterns wait for topics
    private final List<TaskEngine> engines = new ArrayList<>();
    private final Map<String, TaskEngine> readers = new HashMap<>();
    private final Map<String, Integer> read = new HashMap<>();
    private final Map<String, BitSet> pipedIn = new HashMap<>(); // by topic: offsets that the test put there itself
    private final SourceBatch batch = new SourceBatch();
    private final DefaultSerdes serdes;
    private final UnprocessedRecords unprocessed = new UnprocessedRecords();
    private final TemporaryStores stores = new InMemory();
    private final PatternSources patterns = new PatternSources();
    private long nowMs;

    /** See {@link DriverPlan#isMerging}. */
    private boolean isMerging;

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
        this.topology = isOneTask ? patterns.replacePatterns(formatted.merged()) : formatted;
        this.config = isOneTask ? config.withExchange(ExchangeMode.TOPIC) : config;
        this.defaultExtractor = defaultExtractor;
        this.serdes = config.serdes();
        serdes.registry().inMemory();
        this.nowMs = initialMs;
        RequiredSerdes.check(topology, serdes, !isOneTask);
        log.onCommitted(this::onWritten);
        // In the driver of Kafka Streams, global stores skip unreadable records regardless of the settings.
        ExceptionHandlers ofGlobals = topology.globals().isEmpty()
                ? config.handlers()
                : config.handlers().withDeserialization(new LogAndContinueExceptionHandler());
        this.globals =
                new GlobalStores(config.applicationId(), formatted, serdes, ofGlobals, config.metrics(), log, stores);
        globals.open(nowMs);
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
        if (config.exchange() == ExchangeMode.LOCAL) {
            Semantics semantics = Semantics.embedded(config.applicationId(), null, serdes);
            Draft draft = Planner.layOut(topology, semantics, Catalog.ofNewApplication(log::partitionCount));
            topology = Planner.plan(draft, List.of()).topology();
        }
        DriverPlan plan = DriverPlan.of(
                config.applicationId(),
                topology,
                config.exchange(),
                TaskOrder.isByTime(serdes.appConfigs()),
                log::partitionCount);
        isMerging = plan.isMerging();
        isTimed = topology.hasWatermarks() || plan.tasks().order().isTimed();
        if (isTimed) {
            log.keepMetadata();
        }
        for (List<SubTopology> group : plan.groups()) {
            TaskEngine engine =
                    new TaskEngine(topology, plan.tasks(), config.withExchange(plan.exchange()), log, stores);
            engines.add(engine);
            engine.punctuate(nowMs);
            engine.start(group).keySet().forEach(partition -> readers.put(partition.topic(), engine));
        }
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
        return createInputTopic(topic, keySerializer, valueSerializer, Instant.ofEpochMilli(nowMs), Duration.ZERO);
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
        return engines.stream()
                .flatMap(engine -> engine.droppedCounts().values().stream())
                .mapToLong(Long::longValue)
                .sum();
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
        return nowMs;
    }

    /** Advances the wall clock, and runs the punctuations that are due. */
    public void advanceWallClockTime(Duration by) {
        if (Objects.requireNonNull(by, "advance cannot be null").isNegative()) {
            throw new IllegalArgumentException("Expected an advance of at least 0, but found " + by);
        }
        begin();
        nowMs += by.toMillis();
        for (TaskEngine engine : engines) {
            engine.punctuate(nowMs);
            engine.commit();
            if (isMerging) {
                processAll();
            }
        }
        processAll();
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
        boolean exists = globals.store(name) != null
                || engines.stream().anyMatch(engine -> !engine.store(name).isEmpty());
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
                : engines.stream()
                        .flatMap(engine -> engine.store(name).stream())
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("No task uses store " + name));
    }

    void pipe(String topic, StoredRecord record) {
        begin();
        if (!isRead(topic) && !globals.reads(topic)) {
            throw new IllegalArgumentException("Unknown topic: " + topic);
        }
        List<StoredRecord> records = log.records(new TopicPartition(topic, 0));
        pipedIn.computeIfAbsent(topic, any -> new BitSet()).set(records.size());
        records.add(record);
        onWritten(new UnprocessedRecords.Entry(topic, records.size() - 1L, record));
        processAll();
    }

    /** Returns true if a task reads a topic. A topic that matches a pattern is added to the task first. */
    private boolean isRead(String topic) {
        boolean isInternal = topic.startsWith(config.applicationId() + "-") && topic.endsWith("-changelog");
        String placeholder = readers.containsKey(topic) || isInternal ? null : patterns.placeholderOf(topic);
        if (placeholder != null) {
            TaskEngine engine = Objects.requireNonNull(readers.get(placeholder));
            engine.addInput(new TopicPartition(placeholder, 0), topic);
            readers.put(topic, engine);
        }
        return readers.containsKey(topic);
    }

    private void onWritten(UnprocessedRecords.Entry entry) {
        if (isRead(entry.topic())) {
            unprocessed.add(entry);
        }
    }

    /** Time passes a topic with the commits of its writer. An idle operator needs two rounds to read a commit. */
    private void processAll() {
        processRecords();
        for (int round = 0; isTimed && round <= engines.size(); round++) {
            for (TaskEngine engine : engines) {
                engine.followWriters();
                processRecords();
            }
        }
    }

    /** Processes and commits one record after the other, including those that the topology writes for itself. */
    private void processRecords() {
        refillGlobals();
        for (UnprocessedRecords.Entry next = nextRecord(); next != null; next = nextRecord()) {
            TaskEngine engine = Objects.requireNonNull(readers.get(next.topic()));
            next.record().fill(batch, new TopicPartition(next.topic(), 0), next.offset());
            engine.add(batch);
            if (!isMerging) {
                processQueued(engine);
            }
            // A task needs the results of all tasks before it, so the first one with input runs when nothing is left.
            for (int i = 0; isMerging && i < engines.size() && unprocessed.isEmpty(); i++) {
                processQueued(engines.get(i));
            }
        }
    }

    private void processQueued(TaskEngine engine) {
        if (engine.hasQueued()) {
            engine.processQueued();
            engine.commit();
            refillGlobals();
        }
    }

    private UnprocessedRecords.@Nullable Entry nextRecord() {
        return unprocessed.poll(readers.keySet(), nowMs, isMerging ? 0 : config.maxTaskIdleMs());
    }

    private void refillGlobals() {
        for (SubTopology part : topology.globals()) {
            TopicPartition partition =
                    new TopicPartition(part.sources().get(0).topics().get(0), 0);
            for (StoredRecord record : log.recordsFrom(partition, globals.position(partition))) {
                record.fill(batch, partition, globals.position(partition));
                globals.process(batch, nowMs);
            }
        }
    }

    /** Returns a serializer or deserializer of a test's topic, with the registry in memory if it needs one. */
    <S> S bind(S side, boolean isKey) {
        return serdes.registry().bindSide(side, isKey ? Role.OUTPUT_KEY : Role.OUTPUT_VALUE);
    }

    @Nullable
    StoredRecord peek(String topic) {
        List<StoredRecord> records = log.records(new TopicPartition(topic, 0));
        int next = pipedIn.getOrDefault(topic, NONE).nextClearBit(read.getOrDefault(topic, 0));
        read.put(topic, next);
        return next < records.size() ? records.get(next).withoutPosition() : null;
    }

    @Nullable
    StoredRecord take(String topic) {
        StoredRecord record = peek(topic);
        if (record != null) {
            read.merge(topic, 1, Integer::sum);
        }
        return record;
    }

    long unread(String topic) {
        int from = read.getOrDefault(topic, 0);
        int end = log.records(new TopicPartition(topic, 0)).size();
        return end
                - from
                - pipedIn.getOrDefault(topic, NONE)
                        .get(from, Math.max(from, end))
                        .cardinality();
    }

    @Override
    public void close() {
        engines.forEach(TaskEngine::close);
        globals.close();
        stores.deleteFiles();
        config.metrics().drops().takeUnreported(nowMs, true).stream()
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
