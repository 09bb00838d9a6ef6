package io.splashdam.streams.engine.app;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LagInfo;
import io.splashdam.streams.TaskMetadata;
import io.splashdam.streams.ThreadMetadata;
import io.splashdam.streams.engine.commit.InputOffsets;
import io.splashdam.streams.engine.localstate.AppStores;
import io.splashdam.streams.engine.log.KafkaPartitions;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.processor.TaskId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Describes the threads of a started instance, their tasks and their lags. Thread-safe. */
public final class ThreadReports {
    private final AppThreads app;
    private final List<StreamThread> threads;

    ThreadReports(AppThreads app) {
        this.app = app;
        this.threads = app.threads();
    }

    /** Implements {@link KafkaStreams#metadataForLocalThreads}. */
    public Set<ThreadMetadata> threadMetadata() {
        if (!app.isPlanned()) {
            return Set.of();
        }
        GroupLayout known = app.instances().layout();
        Set<TaskId> followed = followed();
        Set<ThreadMetadata> all = new HashSet<>();
        for (StreamThread thread : threads) {
            if (thread.hasEnded()) {
                continue;
            }
            all.add(new ThreadDescription(
                    thread.name(),
                    thread.state().name(),
                    app.context().ids(),
                    tasks(thread.taskIds(), known, thread.inputOffsets(), thread.idlingSinceMs()),
                    all.isEmpty() ? tasks(followed, known, new InputOffsets(), Map.of()) : Set.of()));
        }
        return all;
    }

    /** Returns the tasks that have open stores but do not run: standby tasks and tasks that are being restored. */
    private Set<TaskId> followed() {
        Set<TaskId> tasks = new HashSet<>();
        AppStores open = app.stores();
        if (open != null) {
            open.positions().all().keySet().forEach(taskStore -> tasks.add(taskStore.task()));
        }
        threads.forEach(thread -> tasks.removeAll(thread.taskIds()));
        return tasks;
    }

    private static Set<TaskMetadata> tasks(
            Set<TaskId> ids, GroupLayout layout, InputOffsets inputs, Map<TaskId, Long> idlingSinceMs) {
        Set<TaskMetadata> tasks = new HashSet<>();
        for (TaskId id : ids) {
            var offsets = new HashMap<org.apache.kafka.common.TopicPartition, Long>();
            var ends = new HashMap<org.apache.kafka.common.TopicPartition, Long>();
            for (TopicPartition input : layout.inputs(id)) {
                offsets.put(KafkaPartitions.of(input), inputs.committed(input));
                ends.put(KafkaPartitions.of(input), inputs.lastRead(input));
            }
            tasks.add(new TaskDescription(
                    id,
                    Set.copyOf(ends.keySet()),
                    Map.copyOf(offsets),
                    Map.copyOf(ends),
                    Optional.ofNullable(idlingSinceMs.get(id))));
        }
        return tasks;
    }

    /** Implements {@link KafkaStreams#allLocalStorePartitionLags}. */
    public Map<String, Map<Integer, LagInfo>> lags() {
        Map<String, Map<Integer, LagInfo>> lags = new TreeMap<>();
        AppStores open = app.stores();
        if (open != null) {
            open.positions().all().forEach((taskStore, position) -> {
                long end = app.context().logClient().endOffset(position.changelog());
                boolean isRunning = threads.stream().anyMatch(thread -> thread.runs(taskStore.task()));
                lags.computeIfAbsent(taskStore.store(), any -> new TreeMap<>())
                        .put(taskStore.task().partition(), new LagInfo(isRunning ? end : position.offset(), end));
            });
        }
        return lags;
    }
}
