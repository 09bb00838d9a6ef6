package io.splashdam.streams.engine.time;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps the stream times of the tasks behind a repartitioning in memory, and of their operators, across restarts. These
 * tasks have no offsets, so each of them uses the metadata of one input of the engine
 * (docs/internals/design/kafka-streams.md).
 *
 * <pre>
 *   &#64;HASH_PARTITION   the time of a task, by its first store or else its topic: ids of tasks change with the topology
 *   &#64;PARTITION~HASH   the time of an operator, by its store
 * </pre>
 *
 * <p>Owned by the stream thread.
 */
public final class DownstreamTimes {
    /** Marks the entries that are not the times of stores, whose names cannot contain it. */
    public static final String PREFIX = "@";

    private final Map<String, TimedTask> tasks = new TreeMap<>();
    private final Map<TopicPartition, Carrier> carriers = new HashMap<>();
    private final Map<TopicPartition, Consumer<CommitMetadata>> readers = new HashMap<>();

    /** An input whose metadata holds the times of some tasks. */
    private static final class Carrier {
        final Map<String, TimedTask> tasks = new HashMap<>();
        Map<String, Long> timesMs = Map.of();
        long nextOffset;
    }

    /**
     * Adds a task that reads a repartition topic, which would have the name {@code logTopic} in the log.
     *
     * @param resume receives the metadata that the task has committed for that topic
     */
    public void add(
            TimedTask task, SubTopology subTopology, String topic, String logTopic, Consumer<CommitMetadata> resume) {
        tasks.put(entryOfTask(subTopology, topic, task.id().partition()), task);
        readers.put(new TopicPartition(logTopic, task.id().partition()), resume);
    }

    private static String entryOfTask(SubTopology subTopology, String topic, int partition) {
        String owner = subTopology.stores().stream()
                .map(StoreSpec::storedName)
                .filter(name -> !CallStore.hasName(name))
                .sorted()
                .findFirst()
                .orElse(topic);
        return PREFIX + Integer.toUnsignedString(owner.hashCode(), Character.MAX_RADIX) + "_" + partition;
    }

    /** Passes to the tasks the times that they have committed while the application had repartition topics. */
    public void resumeFromTopics(
            Set<TopicPartition> committed, Function<Set<TopicPartition>, Map<TopicPartition, String>> read) {
        readers.keySet().retainAll(committed);
        read.apply(readers.keySet())
                .forEach((partition, text) ->
                        Objects.requireNonNull(readers.get(partition)).accept(resume(CommitMetadata.decode(text))));
    }

    /** Returns the metadata for a partition of a repartition topic, with the times that inputs have carried for its task. */
    public static CommitMetadata moveInto(
            CommitMetadata own, Map<String, Long> carried, SubTopology subTopology, String topic, int partition) {
        String owner = PREFIX + partition;
        Map<String, Long> timesMs = new TreeMap<>(own.emittedMs());
        carried.forEach((name, timeMs) -> {
            if (name.startsWith(owner + OperatorTimes.PREFIX)) {
                timesMs.merge(name.substring(owner.length()), timeMs, Math::max);
            }
        });
        long ofTaskMs = carried.getOrDefault(entryOfTask(subTopology, topic, partition), WatermarkInput.NONE);
        return new CommitMetadata(Math.max(own.partitionTimeMs(), ofTaskMs), timesMs);
    }

    /** Returns the entries of the {@link OperatorTimes} in the commits of an application, by the numbers of their tasks. */
    public static Map<Integer, Map<String, Long>> ofOperators(Map<TopicPartition, CommitMetadata> commits) {
        Map<Integer, Map<String, Long>> found = new TreeMap<>();
        commits.forEach((input, commit) -> commit.emittedMs().forEach((name, timeMs) -> {
            int entryAt = name.indexOf(OperatorTimes.PREFIX);
            if (entryAt >= 0) {
                int task =
                        entryAt == 0 ? input.partition() : Integer.parseInt(name.substring(PREFIX.length(), entryAt));
                found.computeIfAbsent(task, _ -> new TreeMap<>()).merge(name.substring(entryAt), timeMs, Math::max);
            }
        }));
        return found;
    }

    private static String ownerOfOperators(TimedTask task) {
        return PREFIX + task.id().partition();
    }

    /** Passes the times in the metadata of an offset to their tasks, and returns the rest of it. */
    public CommitMetadata resume(CommitMetadata committed) {
        Map<String, Long> ofStores = new TreeMap<>();
        committed.emittedMs().forEach((name, timeMs) -> {
            int operatorAt = name.indexOf(OperatorTimes.PREFIX);
            TimedTask task = tasks.get(name);
            if (!name.startsWith(PREFIX)) {
                ofStores.put(name, timeMs);
            } else if (task != null) {
                task.resumeStreamTime(timeMs);
            } else if (operatorAt >= 0) {
                tasks.values().stream()
                        .filter(each -> ownerOfOperators(each).equals(name.substring(0, operatorAt)))
                        .forEach(each -> each.operatorTimes().resume(name.substring(operatorAt), timeMs));
            }
        });
        return committed.withEntries(ofStores);
    }

    /** Distributes the tasks over the inputs, which are read from these offsets. */
    public void start(Map<TopicPartition, Long> offsets) {
        List<TopicPartition> inputs = List.copyOf(offsets.keySet());
        List<String> names = List.copyOf(tasks.keySet());
        for (int i = 0; i < names.size() && !inputs.isEmpty(); i++) {
            TopicPartition input = inputs.get(i % inputs.size());
            Carrier carrier = carriers.computeIfAbsent(input, any -> new Carrier());
            carrier.tasks.put(names.get(i), tasks.get(names.get(i)));
            carrier.nextOffset = offsets.getOrDefault(input, 0L);
        }
    }

    /** Adds to the offsets of a commit the unchanged ones whose metadata has changed. */
    public void addOffsets(Map<TopicPartition, Long> nextOffsets) {
        carriers.forEach((input, carrier) -> {
            carrier.nextOffset = nextOffsets.getOrDefault(input, carrier.nextOffset);
            Map<String, Long> timesMs = new HashMap<>();
            carrier.tasks.forEach((name, task) -> {
                if (task.streamTimeMs() != WatermarkInput.NONE) {
                    timesMs.put(name, task.streamTimeMs());
                }
                task.operatorTimes().addTo(timesMs, ownerOfOperators(task));
            });
            if (!timesMs.equals(carrier.timesMs)) {
                carrier.timesMs = timesMs;
                nextOffsets.put(input, carrier.nextOffset);
            }
        });
    }

    /** Returns the metadata of an input together with the times that {@link #addOffsets} has found. */
    public CommitMetadata addTimes(TopicPartition input, CommitMetadata own) {
        Carrier carrier = carriers.get(input);
        if (carrier == null) {
            return own;
        }
        Map<String, Long> timesMs = new TreeMap<>(own.emittedMs());
        timesMs.putAll(carrier.timesMs);
        return own.withEntries(timesMs);
    }
}
