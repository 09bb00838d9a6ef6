package io.splashdam.streams.engine.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.ApplicationState;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.KafkaStreamsState;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.processor.assignment.TaskInfo;
import io.splashdam.streams.processor.assignment.TaskTopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Describes a group to an assignor.
 *
 * @param ends returns the sum of the changelogs' end offsets for each task for which it is known
 */
public record GroupState(
        List<Candidate> members,
        Map<TaskId, TaskInfo> allTasks,
        AssignmentConfigs assignmentConfigs,
        Supplier<Map<TaskId, Long>> ends)
        implements ApplicationState {
    /** Describes a task. */
    public record Task(TaskId id, Set<String> stateStoreNames, Set<TaskTopicPartition> topicPartitions)
            implements TaskInfo {
        @Override
        public boolean isStateful() {
            return !stateStoreNames.isEmpty();
        }
    }

    /**
     * Describes a partition of a task.
     *
     * @param racks is called only if an assignor needs the racks, because it may send a request
     */
    public record Partition(
            TopicPartition topicPartition,
            boolean isSource,
            boolean isChangelog,
            Function<TopicPartition, Optional<Set<String>>> racks)
            implements TaskTopicPartition {
        @Override
        public Optional<Set<String>> rackIds() {
            return racks.apply(topicPartition);
        }
    }

    @Override
    public Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags) {
        Set<TaskId> stateful = allTasks.values().stream()
                .filter(TaskInfo::isStateful)
                .map(TaskInfo::id)
                .collect(Collectors.toSet());
        Map<TaskId, Long> known = computeTaskLags ? ends.get() : null;
        Map<ProcessId, KafkaStreamsState> states = new TreeMap<>();
        members.stream()
                .collect(Collectors.groupingBy(Candidate::processId))
                .forEach((id, ofProcess) -> states.put(id, new ProcessState(ofProcess, stateful, known)));
        return states;
    }
}
