package io.splashdam.streams.engine.testing;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Runs a topology with several partitions, without a broker and threads. All results of a batch are processed before
 * the next batch. With repartition topics, their order is random. Owned by the test's thread.
 */
public final class PartitionedDriver implements AutoCloseable {
    private final ProcessorTopology topology;
    private final MemoryLog log;
    private final Random chance;
    private final GlobalStores globals;
    private final List<TaskEngine> engines = new ArrayList<>();
    private final Map<TopicPartition, TaskEngine> readers = new LinkedHashMap<>();
    private final SourceBatch batch = new SourceBatch();

    /** A record of a topic. */
    // Records are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Piped(byte @Nullable [] key, byte @Nullable [] value, long timestampMs, List<Header> headers) {}

    public PartitionedDriver(
            Topology definition,
            DefaultSerdes serdes,
            int partitions,
            ExchangeMode exchange,
            ExceptionHandlers handlers,
            Random chance) {
        this.topology = definition.unwrap(ProcessorTopology.class);
        this.log = new MemoryLog(partitions);
        this.chance = chance;
        EngineConfig config = new EngineConfig("test", serdes, OffsetReset.EARLIEST, 0, Long.MAX_VALUE)
                .withHandlers(handlers)
                .withExchange(exchange);
        TaskPlan taskPlan = TaskPlan.of(topology, log::partitionCount, exchange);
        if (topology.hasWatermarks()) {
            taskPlan = taskPlan.withOrder(
                    OrderPlan.alone("test", exchange == ExchangeMode.LOCAL, topology), log::partitionCount);
        }
        if (exchange == ExchangeMode.TOPIC) {
            taskPlan.repartitionPartitionCounts()
                    .forEach((topic, count) ->
                            log.createTopicIfAbsent(ExchangeMode.physical("test", topic), count, Map.of()));
        }
        StoreOpener stores = new StoreOpener() {
            @Override
            public StateBackend open(TaskId task, List<StoreSpec> specs) {
                return new MemoryBackend(specs.size());
            }

            @Override
            public @Nullable SharedStore shared(String store) {
                return globals.store(store);
            }
        };
        this.globals = new GlobalStores("test", topology, serdes, config.handlers(), config.metrics(), log, stores);
        globals.open(0);
        for (List<SubTopology> group : taskPlan.groups()) {
            TaskEngine engine = new TaskEngine(topology, taskPlan, config, log, stores);
            engines.add(engine);
            engine.punctuate(0);
            engine.start(group).keySet().forEach(partition -> readers.put(partition, engine));
        }
    }

    /** Processes a batch of a partition and all of its results. */
    public void pipe(String topic, int partition, List<Piped> records) {
        TopicPartition into = new TopicPartition(topic, partition);
        for (Piped record : records) {
            log.records(into)
                    .add(new StoredRecord(record.timestampMs(), record.key(), record.value(), record.headers()));
        }
        workOff();
    }

    /** Sets the clock of all tasks. */
    public void advanceWallClock(long nowMs) {
        for (TaskEngine engine : engines) {
            engine.punctuate(nowMs);
            engine.commit();
        }
        workOff();
    }

    public long droppedRecords() {
        return engines.stream()
                .flatMap(engine -> engine.droppedCounts().values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    public Set<String> producedTopics() {
        return log.producedTopics();
    }

    /** Returns the records of a partition from an offset on. */
    public List<Piped> records(String topic, int partition, int from) {
        return log.recordsFrom(new TopicPartition(topic, partition), from).stream()
                .map(record -> new Piped(record.key(), record.value(), record.timestampMs(), record.headers()))
                .toList();
    }

    private void workOff() {
        fillGlobals();
        List<TopicPartition> unread = unread();
        while (!unread.isEmpty()) {
            TopicPartition next = unread.get(chance.nextInt(unread.size()));
            TaskEngine reader = readers.get(next);
            if (reader != null) {
                fill(next, committed(next));
                reader.process(batch);

                reader.commit();
            }
            fillGlobals();
            unread = unread();
        }
    }

    private void fillGlobals() {
        for (SubTopology part : topology.globals()) {
            String topic = part.sources().get(0).topics().get(0);
            for (int i = 0; i < log.partitionCount(topic); i++) {
                TopicPartition partition = new TopicPartition(topic, i);
                while (globals.position(partition) < log.endOffset(partition)) {
                    fill(partition, globals.position(partition));
                    globals.process(batch, 0);
                }
            }
        }
    }

    private long committed(TopicPartition partition) {
        return log.committedOffsets("test").getOrDefault(partition, 0L);
    }

    private List<TopicPartition> unread() {
        return readers.keySet().stream()
                .filter(partition -> committed(partition) < log.endOffset(partition))
                .toList();
    }

    private void fill(TopicPartition partition, long from) {
        batch.begin(partition, from);
        List<StoredRecord> records = log.recordsFrom(partition, from);
        for (int i = 0; i < records.size(); i++) {
            records.get(i).addTo(batch.records(), i);
        }
        batch.end(from + records.size(), 0);
    }

    @Override
    public void close() {
        engines.forEach(TaskEngine::close);
        globals.close();
    }
}
