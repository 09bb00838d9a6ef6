package io.splashdam.streams.engine.plan;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes the tasks of an application that uses repartition topics, and the partitions that each task reads.
 * Immutable.
 */
public final class GroupLayout {
    private final Map<TaskId, List<TopicPartition>> inputs = new TreeMap<>();
    private final Map<TopicPartition, TaskId> readers = new HashMap<>();
    private final Set<TopicPartition> repartitions = new HashSet<>();
    private final String applicationId;
    private final int outputPartitions;
    private final int orderedWriters;
    private final boolean mergesWriters;
    private final Set<TaskId> stateful = new TreeSet<>();
    private final Map<Integer, SubTopology> subTopologies = new HashMap<>();

    /**
     * Computes the tasks of a topology and their input partitions.
     *
     * @param partitionCount returns the number of partitions of a topic in the log
     */
    public GroupLayout(
            ProcessorTopology topology, TaskPlan taskPlan, String applicationId, ToIntFunction<String> partitionCount) {
        this.applicationId = applicationId;
        this.orderedWriters = taskPlan.partitions().entrySet().stream()
                .filter(part -> taskPlan.order().isSequenced(part.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
        this.mergesWriters = !taskPlan.order().mergedTopics().isEmpty();
        this.outputPartitions = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .filter(sink -> sink.topicExtractor() == null)
                .map(sink -> ExchangeMode.TOPIC.topic(topology, applicationId, sink.topic()))
                .distinct()
                .mapToInt(topic -> Math.max(0, partitionCount.applyAsInt(topic)))
                .sum();
        for (SubTopology subTopology : topology.subTopologies()) {
            subTopologies.put(subTopology.id(), subTopology);
            for (int partition = 0; partition < taskPlan.partitions().getOrDefault(subTopology.id(), 0); partition++) {
                TaskId task = new TaskId(subTopology.id(), partition);
                inputs.put(task, new ArrayList<>());
                if (!subTopology.stores().isEmpty()) {
                    stateful.add(task);
                }
            }
            for (SourceNode source : subTopology.sources()) {
                for (String topic : source.topics()) {
                    String inLog = ExchangeMode.TOPIC.topic(topology, applicationId, topic);
                    int count = partitionCount.applyAsInt(inLog);
                    for (int partition = 0; partition < count; partition++) {
                        TopicPartition input = new TopicPartition(inLog, partition);
                        add(new TaskId(subTopology.id(), partition), input);
                        if (topology.isRepartition(topic)) {
                            repartitions.add(input);
                        }
                    }
                }
            }
        }
    }

    private void add(TaskId task, TopicPartition input) {
        List<TopicPartition> of = inputs.get(task);
        if (of == null) {
            throw new IllegalStateException("Expected a task for " + input + ", but there is no " + task);
        }
        of.add(input);
        readers.put(input, task);
    }

    /** Returns the number of partitions to which the sinks are known to write. */
    public int outputPartitions() {
        return outputPartitions;
    }

    /** Returns all tasks of the application. */
    public Set<TaskId> tasks() {
        return inputs.keySet();
    }

    /** Returns the partitions of all repartition topics. */
    public Set<TopicPartition> repartitions() {
        return repartitions;
    }

    /** Returns the tasks that have stores. */
    public Set<TaskId> stateful() {
        return stateful;
    }

    /** Returns the partitions that any task reads. */
    public Set<TopicPartition> inputs() {
        return readers.keySet();
    }

    /** Returns the partitions that a task reads. */
    public List<TopicPartition> inputs(TaskId task) {
        return inputs.getOrDefault(task, List.of());
    }

    /** Returns the exchanges that have replaced inputs of a task, by their names in the log. */
    public List<String> replacedInputs(TaskId task) {
        return subTopology(task).sources().stream()
                .filter(source -> source.route() instanceof KeyRoute.Received)
                .map(source ->
                        ExchangeMode.physical(applicationId, source.topics().get(0)))
                .toList();
    }

    /** Returns the task that reads a partition, or null if there is none. */
    public @Nullable TaskId reader(TopicPartition input) {
        return readers.get(input);
    }

    /** Returns all topics that the tasks read. */
    public Set<String> topics() {
        Set<String> topics = new HashSet<>();
        readers.keySet().forEach(input -> topics.add(input.topic()));
        return topics;
    }

    /** Returns the names of a task's stores. */
    public Set<String> stores(TaskId task) {
        return subTopology(task).stores().stream().map(StoreSpec::name).collect(Collectors.toSet());
    }

    /** Returns the changelog partitions of a task. */
    public List<TopicPartition> changelogs(TaskId task) {
        return subTopology(task).stores().stream()
                .filter(StoreSpec::isLogged)
                .map(store -> new TopicPartition(EngineConfig.changelogTopic(applicationId, store), task.partition()))
                .toList();
    }

    /** Returns a hash of the input partitions. It is the same in all processes that know the same partitions. */
    public int fingerprint() {
        return readers.keySet().stream()
                .map(input -> input.topic() + "-" + input.partition())
                .sorted()
                .toList()
                .hashCode();
    }

    public SubTopology subTopology(TaskId task) {
        SubTopology subTopology = subTopologies.get(task.subtopology());
        if (subTopology == null) {
            throw new IllegalArgumentException("Expected a task of " + subTopologies.keySet() + ", but found " + task);
        }
        return subTopology;
    }

    /** Returns the number of tasks whose results later tasks may have to merge. */
    public int orderedWriters() {
        return orderedWriters;
    }

    /** Returns true if some tasks merge the records of several writers, which can require them to fetch records again. */
    public boolean mergesWriters() {
        return mergesWriters;
    }
}
