package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutOfRangePolicy;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Skips;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.restore.TaskStores;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.stores.own.StoreEnvironment;
import io.splashdam.streams.engine.stores.own.TaskBackends;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.LocalPartitions;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskBuilder;
import io.splashdam.streams.engine.task.TaskInput;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.StateStoreNotAvailableException;
import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds the global stores of an application. Each store contains all partitions of its topic and is restored from them.
 * Global stores are not part of a transaction.
 *
 * <pre>
 *   topic, all partitions ─► process ─► the store and the offsets up to which it was filled, written together
 *                                         ▲ read by any thread
 * </pre>
 *
 * <p>One thread fills the stores, and another one flushes them. The lock of this object keeps them apart. Readers do
 * not need it, so that they do not wait for the processor of a store.
 */
public final class GlobalStores implements AutoCloseable {
    /** The heap size for the changed and recently used entries of one global store. */
    private static final long CACHE_BYTES = 4 << 20;

    /** The key under which the id of the topic is stored beside the offsets of its partitions. */
    private static final int TOPIC_ID_KEY = -1;

    private final String applicationId;
    private final ProcessorTopology topology;
    private final DefaultSerdes serdes;
    private final ExceptionHandlers handlers;
    private final AppMetrics metrics;
    private final LogClient logClient;
    private final StoreOpener opener;
    private final Map<String, FilledStore> byTopic = new LinkedHashMap<>();
    private final Map<String, FilledStore> byStore = new ConcurrentHashMap<>();
    /** The end offsets at the start, of those partitions that have not been read up to there. */
    private final Map<TopicPartition, Long> unreachedEnds = new HashMap<>();

    /** When the stores that continue at their offsets were last in sync before the start, by topic. */
    private final Map<String, Long> behindSinceMs = new HashMap<>();

    private final CountDownLatch filled = new CountDownLatch(1);
    private boolean isClosed;

    /** A store with its task and the name of the store that holds its offsets. */
    private record FilledStore(Task task, StateStores stores, String store, String positions, String topicId) {
        long position(int partition) {
            byte[] value = stores.store(positions).get(key(partition));
            return value == null
                    ? StateBackend.NO_POSITION
                    : ByteBuffer.wrap(value).getLong();
        }

        void position(int partition, long nextOffset, long nowMs) {
            stores.store(positions)
                    .put(
                            key(partition),
                            ByteBuffer.allocate(Long.BYTES).putLong(nextOffset).array());
            stores.store(positions).put(key(TOPIC_ID_KEY), topicId.getBytes(StandardCharsets.UTF_8));
            task.onCommitted(Map.of(store, 0L), nowMs);
        }

        /** Returns false if the store was filled from an earlier topic with the same name, or had other {@link #contents}. */
        boolean hasSameTopic() {
            byte[] stored = stores.store(positions).get(key(TOPIC_ID_KEY));
            return stored == null || new String(stored, StandardCharsets.UTF_8).equals(topicId);
        }

        static byte[] key(int partition) {
            return ByteBuffer.allocate(Integer.BYTES).putInt(partition).array();
        }
    }

    /** Prepares the global stores of a topology without opening them. */
    public GlobalStores(
            String applicationId,
            ProcessorTopology topology,
            DefaultSerdes serdes,
            ExceptionHandlers handlers,
            AppMetrics metrics,
            LogClient logClient,
            StoreOpener opener) {
        this.applicationId = applicationId;
        this.topology = topology;
        this.serdes = serdes;
        this.handlers = topology.globals().isEmpty() ? handlers : handlers.forGlobalStores();
        this.metrics = metrics;
        this.logClient = logClient;
        this.opener = opener;
    }

    /**
     * Opens the stores.
     *
     * @return the offsets from which the partitions have to be read
     * @throws StartFailure if a topic does not exist
     */
    public synchronized Map<TopicPartition, Long> open(long nowMs) {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        for (SubTopology subTopology : topology.globals()) {
            String topic = subTopology.sources().get(0).topics().get(0);
            int partitions = partitions(subTopology);
            FilledStore store = open(subTopology, logClient.topicId(topic) + contents(subTopology), nowMs);
            byTopic.put(topic, store);
            offsets.putAll(offsets(store, topic, partitions, nowMs));
            // From now on the store is read, and must not be discarded.
            byStore.put(store.store(), store);
        }
        if (unreachedEnds.isEmpty()) {
            filled.countDown();
        }
        offsets.forEach(
                (partition, offset) -> metrics.meter().lags().advance(partition, offset, InputLags.UNKNOWN_TIME));
        return offsets;
    }

    /**
     * Checks that the topics of all global stores exist.
     *
     * @throws StartFailure if a topic does not exist
     */
    public void checkTopics() {
        topology.globals().forEach(this::partitions);
    }

    /**
     * Returns a text that changes with the name and the schemas of a store, so that it is then filled from its topic
     * again. A store with a new name is empty, but finds the offsets of the previous one.
     */
    private String contents(SubTopology subTopology) {
        StoreSerdes chosen = topology.storeSerdes(subTopology.stores().get(0).name());
        Serde<?> keys = serdes.keyOrDefault(chosen.key());
        // A store without this text may have keys such as 7.50, which no lookup finds.
        String decimals = keys != null
                        && Codecs.withoutWindow(Codecs.forStore(keys, ""))
                                        .format()
                                        .jsonClass()
                                != null
                ? " normalized decimals"
                : "";
        return Stream.of(keys, chosen.value() != null ? chosen.value() : serdes.value())
                .flatMap(serde -> Stream.ofNullable(RegistrySerde.of(serde)))
                .map(serde -> " " + UUID.nameUUIDFromBytes(serde.storedSchema().getBytes(StandardCharsets.UTF_8)))
                .collect(
                        Collectors.joining("", " " + subTopology.stores().get(0).storedName(), decimals));
    }

    private int partitions(SubTopology subTopology) {
        return partitions(topology, subTopology, logClient);
    }

    /** Returns the number of partitions that fill a global store, or throws a {@link StartFailure} if its topic is missing. */
    public static int partitions(ProcessorTopology topology, SubTopology subTopology, LogClient logClient) {
        String topic = subTopology.sources().get(0).topics().get(0);
        int partitions = logClient.partitionCount(topic);
        if (partitions < 0) {
            throw new StartFailure("Topic " + topic + ", which fills the global store "
                    + topology.storeLabel(subTopology.stores().get(0).name())
                    + ", does not exist; create it before the application starts, or set create.missing.topics=true");
        }
        return partitions;
    }

    private FilledStore open(SubTopology subTopology, String topicId, long nowMs) {
        StoreSpec spec = subTopology.stores().get(0);
        String positions = spec.name().equals("positions") ? "offsets" : "positions";
        List<StoreSpec> specs = List.of(
                spec,
                new StoreSpec(positions, ValueLayout.PLAIN, false).withType(new StoreType.Companion(spec.name())));
        TaskId id = new TaskId(subTopology.id(), 0);
        StoreEnvironment ofStore = TaskStores.environment(
                applicationId,
                id,
                serdes,
                metrics,
                store -> topology.storeTopic(applicationId, store),
                opener,
                StoreEnvironment.Recovery.ALWAYS_WIPE);
        StateStores stores = TaskBackends.open(
                specs,
                ofStore,
                persistent -> opener.open(id, persistent),
                onHeap -> opener.heap().open(id, onHeap),
                CacheSize.fixed(CACHE_BYTES));
        try {
            TaskBuilder.Environment environment = new TaskBuilder.Environment(
                    applicationId,
                    new GlobalOutputs(),
                    serdes,
                    handlers,
                    Skips.NONE,
                    metrics,
                    false,
                    false,
                    false,
                    new LocalPartitions(),
                    topic -> topic,
                    topic -> "",
                    null,
                    topic -> 0,
                    name -> name,
                    name -> null,
                    () -> opener.directory(id).toFile(),
                    nowMs,
                    new TimeSlice(),
                    TaskOrder.none());
            Task task = new TaskBuilder(topology, subTopology, 0, environment).build(stores);
            return new FilledStore(task, stores, spec.name(), positions, topicId);
        } catch (RuntimeException e) {
            stores.close();
            throw e;
        }
    }

    /**
     * Returns the offset from which each partition has to be read. A store is deleted and read from the beginning if
     * its offsets are no longer in the log, or if it was not updated for longer than the topic keeps deletions ({@code
     * delete.retention.ms}). Rows that were deleted before the store has read them are reported.
     */
    private Map<TopicPartition, Long> offsets(FilledStore store, String topic, int partitions, long nowMs) {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        boolean isTrusted = store.hasSameTopic();
        for (int i = 0; i < partitions; i++) {
            try (ChangelogReader log = logClient.changelog(topic, i)) {
                long position = store.position(i);
                long inStepMs = store.stores().inSyncMs(store.store());
                if (position != StateBackend.NO_POSITION && store.hasSameTopic()) {
                    countDeleted(new TopicPartition(topic, i), position, log.beginningOffset());
                }
                isTrusted &= position == StateBackend.NO_POSITION
                        || (position >= log.beginningOffset()
                                && position <= log.endOffset()
                                // A crash can leave the offsets of a store that has been discarded.
                                && inStepMs != StateBackend.NO_TIME
                                && (position == log.endOffset()
                                        || nowMs - inStepMs < log.deleteRetentionMs()
                                        || !isCompacted(topic)));
                offsets.put(new TopicPartition(topic, i), Math.max(position, log.beginningOffset()));
                if (log.endOffset() > Math.max(position, log.beginningOffset())) {
                    unreachedEnds.put(new TopicPartition(topic, i), log.endOffset());
                }
            }
        }
        if (isTrusted && store.stores().inSyncMs(store.store()) != StateBackend.NO_TIME) {
            behindSinceMs.put(topic, store.stores().inSyncMs(store.store()));
        }
        if (!isTrusted) {
            store.stores().discard(store.store());
            store.stores().discard(store.positions());
            for (TopicPartition partition : offsets.keySet()) {
                offsets.put(partition, logClient.beginningOffset(partition));
                long end = logClient.endOffset(partition);
                if (end > logClient.beginningOffset(partition)) {
                    unreachedEnds.put(partition, end);
                }
            }
        }
        return offsets;
    }

    private boolean isCompacted(String topic) {
        return logClient
                .topicSettings(topic)
                .getOrDefault("cleanup.policy", "compact")
                .contains("compact");
    }

    /** Reports the offsets that a store passes over, unless their topic keeps the last record of each key. */
    private void countDeleted(TopicPartition partition, long from, long to) {
        if (from < to && !logClient.keepsRows(partition.topic())) {
            topology.globals().stream()
                    .map(subTopology -> subTopology.sources().get(0))
                    .filter(source -> source.topics().contains(partition.topic()))
                    .forEach(source -> metrics.drops()
                            .addDeleted(source.name(), topology.nodeLabel(source.name()), partition, from, to));
        }
    }

    /** Returns the policy for the source that fills the stores. It passes over deleted records, and reports them. */
    OutOfRangePolicy outOfRange() {
        return (partition, position, truncatedAt) -> {
            long next = OutOfRangePolicy.skippingDeleted(logClient).continueAt(partition, position, truncatedAt);
            countDeleted(partition, position, next);
            return next;
        };
    }

    /** Returns true if one of the stores is filled from the topic. */
    public synchronized boolean reads(String topic) {
        return byTopic.containsKey(topic);
    }

    /** Returns the next offset to be read from a partition. */
    public synchronized long position(TopicPartition partition) {
        FilledStore store = byTopic.get(partition.topic());
        return store == null ? 0 : Math.max(0, store.position(partition.partition()));
    }

    /**
     * Processes records of a topic. Must always be called by the same thread.
     *
     * @throws ProcessingFailure if the user's code throws an exception
     */
    public synchronized void process(SourceBatch batch, long nowMs) {
        TopicPartition partition = batch.partition();
        FilledStore store = byTopic.get(partition.topic());
        if (isClosed || store == null) {
            return;
        }
        try {
            store.task().advanceWallClock(nowMs);
            TaskInput input = store.task().source(partition.topic());
            for (int row = 0; row < batch.records().count(); row++) {
                input.read(batch.records(), row, partition, batch.offset(row));
                input.process();
            }
            if (batch.records().count() > 0) {
                store.task()
                        .position()
                        .onProcessed(partition, batch.offset(batch.records().count() - 1));
            }
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, ProcessingFailure.IN_PUNCTUATION);
        }
        boolean hasReachedEnd = batch.nextOffset() >= unreachedEnds.getOrDefault(partition, Long.MAX_VALUE);
        if (hasReachedEnd) {
            unreachedEnds.remove(partition);
        }
        store.position(partition.partition(), batch.nextOffset(), inSyncMs(partition.topic(), nowMs));
        long timestampMs = batch.records().count() > 0 ? batch.records().timestampMs(0) : InputLags.UNKNOWN_TIME;
        metrics.meter().lags().advance(partition, batch.nextOffset(), timestampMs);
        if (hasReachedEnd && unreachedEnds.isEmpty()) {
            filled.countDown();
        }
    }

    /** A store keeps its age until it has caught up, because its unread tombstones may be that old. */
    private long inSyncMs(String topic, long nowMs) {
        boolean isBehind = !unreachedEnds.isEmpty()
                && unreachedEnds.keySet().stream().anyMatch(each -> each.topic().equals(topic));
        return isBehind ? behindSinceMs.getOrDefault(topic, nowMs) : nowMs;
    }

    /**
     * Waits until the stores contain everything that was in their topics when they were opened, or until {@link
     * #stopWaiting} is called. May be called by any thread.
     */
    public void awaitFilled() {
        boolean isInterrupted = false;
        while (filled.getCount() > 0) {
            try {
                filled.await();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns true if the stores contain everything that was in their topics when they were opened. May be called by
     * any thread.
     */
    public boolean isFilled() {
        return filled.getCount() == 0;
    }

    /**
     * Ends all calls of {@link #awaitFilled}, because the stores are not filled any more. May be called by any thread.
     */
    public void stopWaiting() {
        filled.countDown();
    }

    /** Returns the store with this name, or null if there is none. May be called by any thread. */
    public @Nullable SharedStore store(String name) {
        boolean isThere = topology.globals().stream()
                .anyMatch(subTopology -> subTopology.stores().get(0).name().equals(name));
        return isThere ? new SharedGlobalStore(this, name) : null;
    }

    private record SharedGlobalStore(GlobalStores all, String name) implements SharedStore {
        @Override
        public <R> R read(Function<RawStore, R> query) {
            return all.read(name, query);
        }
    }

    private <R> R read(String name, Function<RawStore, R> query) {
        FilledStore store = byStore.get(name);
        if (store == null) {
            throw notOpen(name);
        }
        return store.stores().store(name).read(query, () -> notOpen(name));
    }

    private static RuntimeException notOpen(String name) {
        return new StateStoreNotAvailableException("Global store " + name + " is not open");
    }

    /** Makes all processed changes durable. Called by a housekeeping thread. */
    public void flush(long nowMs) {
        List<FilledStore> open;
        synchronized (this) {
            if (isClosed) {
                return;
            }
            open = new ArrayList<>(byTopic.values());
            byTopic.forEach((topic, store) -> store.stores().write(inSyncMs(topic, nowMs)));
            open.forEach(store -> store.stores().flush());
        }
    }

    @Override
    public synchronized void close() {
        stopWaiting();
        if (!isClosed) {
            isClosed = true;
            byTopic.values().forEach(store -> store.task().close());
        }
    }
}
