package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.PlannedJoins;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.runtime.SimulatedThread;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskInput;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Defines the right results. Takes the source records in the order of their positions, and runs each of them to its
 * end: records for topics and repartitionings wait in one queue, and are processed first in, first out.
 * Uses the engine's operators without caches, but none of its queues,
 * exchanges or commits.
 */
final class Reference {
    private static final int EXPIRY_PASSES = 4;

    private final Pipeline pipeline;
    private final Map<String, Integer> partitions;
    private final Map<TopicPartition, Reader> readers = new HashMap<>();
    private final Map<String, List<Message>> outputs = new HashMap<>();
    private final List<Task> tasks = new ArrayList<>();

    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private final List<SourceRecord> timed = new ArrayList<>();
    private final Map<List<Integer>, Long> writerTimesMs = new HashMap<>();
    private long nextOffset;

    private record Reader(Task task, TaskInput input, boolean isInserted) {}

    private Reference(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.partitions = new HashMap<>(pipeline.partitions());
        pipeline.applications()
                .forEach((id, topology) ->
                        addTasks(id, hasProcessor(topology) ? pipeline.cut(id) : PlannedJoins.of(topology)));
    }

    /**
     * The stream time of a processor advances with all sources of its task, so it depends on the cuts
     * (docs/internals/order.md#the-planner).
     */
    private static boolean hasProcessor(ProcessorTopology topology) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .anyMatch(OperatorKind.PROCESSOR::is);
    }

    /** @param input has the records of each partition in the order of their offsets */
    static Results run(Pipeline pipeline, List<SourceRecord> input) {
        Reference reference = new Reference(pipeline);
        // The loader runs first, because its output has new positions.
        List<SourceRecord> sources = new ArrayList<>();
        for (SourceRecord record : input) {
            if (record.partition().topic().equals(Pipeline.RAW)) {
                reference.runBounded(record);
            } else {
                sources.add(record);
            }
        }
        sources.addAll(reference.timed);
        sources.sort(pipeline.orderOfPositions());
        sources.forEach(reference::runBounded);
        reference.tasks.forEach(Task::close);
        return Results.of(pipeline, topic -> reference.outputs.getOrDefault(topic, List.of()));
    }

    /** Runs sorted records, each in the partition that Kafka's Java client gives its key. */
    static Results runByKey(Pipeline pipeline, List<SourceRecord> input) {
        List<SourceRecord> placed = new ArrayList<>();
        for (SourceRecord record : input) {
            String topic = record.partition().topic();
            byte[] key = record.message().key();
            int partition = PartitionHash.partition(key, 0, key.length, pipeline.partitionCount(topic));
            placed.add(new SourceRecord(new TopicPartition(topic, partition), placed.size(), record.message()));
        }
        return run(pipeline, placed);
    }

    private void runBounded(SourceRecord record) {
        deliver(record.partition(), record.message());
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
    }

    private void deliver(TopicPartition partition, Message message) {
        Reader reader = readers.get(partition);
        if (reader == null) {
            outputs.computeIfAbsent(partition.topic(), any -> new ArrayList<>()).add(message);
        } else if (reader.isInserted()) {
            process(reader, partition, message);
        } else {
            waiting.add(() -> process(reader, partition, message));
        }
    }

    private void process(Reader reader, TopicPartition partition, Message message) {
        RecordBatch batch = new RecordBatch();
        message.addTo(batch, 0);
        reader.input().read(batch, 0, partition, nextOffset++);
        reader.input().process();
        // Deletes expired rows. The deletions of one table can advance the time of another one.
        for (int pass = 0; pass < EXPIRY_PASSES; pass++) {
            reader.task().flush(0, () -> {});
        }
    }

    private void write(int writer, TopicPartition partition, Message message) {
        if (partition.topic().equals(Pipeline.TIMED)) {
            // With an extractor, the records of each writing task have a logical time of their own.
            long timeMs = writerTimesMs.merge(
                    List.of(writer, partition.partition()), Long.parseLong(message.valueText()), Math::max);
            timed.add(new SourceRecord(partition, timeMs, message));
        } else {
            deliver(partition, message);
        }
    }

    private void addTasks(String id, ProcessorTopology topology) {
        TaskPlan plan = TaskPlan.of(topology, pipeline::partitionCount);
        plan.repartitionPartitionCounts()
                .forEach((topic, count) -> partitions.put(ExchangeMode.physical(id, topic), count));
        for (SubTopology subTopology : topology.subTopologies()) {
            for (int number = 0; number < plan.partitions().get(subTopology.id()); number++) {
                Task task = SimulatedThread.plainTask(
                        id,
                        topology,
                        subTopology,
                        number,
                        Pipeline.serdes(Serdes.String(), Map.of()),
                        outputsOf(number));
                tasks.add(task);
                for (String topic : subTopology.sources().stream()
                        .flatMap(source -> source.topics().stream())
                        .toList()) {
                    readers.put(
                            new TopicPartition(ExchangeMode.TOPIC.topic(topology, id, topic), number),
                            new Reader(task, task.source(topic), topology.isInserted(topic)));
                }
            }
        }
    }

    private Outputs outputsOf(int writer) {
        return topic -> new Outputs.TopicOutput() {
            @Override
            public int partitionCount() {
                return partitions.get(topic);
            }

            @Override
            public void append(int partition, Row serialized) {
                write(writer, new TopicPartition(topic, partition), Message.of(serialized));
            }
        };
    }
}
