package io.splashdam.streams.engine.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.KafkaStreamsState;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.state.HostInfo;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes the members of one process to an assignor. Immutable. */
final class ProcessState implements KafkaStreamsState {
    private static final long LAG_OF_RUNNING_TASK = -2;
    private static final long UNKNOWN_LAG = -3;

    private final List<Candidate> members;
    private final Set<TaskId> stateful;
    private final @Nullable Map<TaskId, Long> ends;
    private final SortedSet<TaskId> active = new TreeSet<>();
    private final SortedSet<TaskId> standby = new TreeSet<>();

    /** @param ends the sums of the changelogs' end offsets that are known, or null if lags were not requested */
    ProcessState(List<Candidate> members, Set<TaskId> stateful, @Nullable Map<TaskId, Long> ends) {
        this.members = members;
        this.stateful = stateful;
        this.ends = ends;
        for (Candidate member : members) {
            active.addAll(member.owned());
            standby.addAll(member.standby());
            standby.addAll(member.stored().keySet());
        }
        standby.retainAll(stateful);
        standby.removeAll(active);
    }

    @Override
    public ProcessId processId() {
        return members.get(0).processId();
    }

    @Override
    public int numProcessingThreads() {
        return members.size();
    }

    @Override
    public SortedSet<String> consumerClientIds() {
        return members.stream().map(Candidate::id).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public SortedSet<TaskId> previousActiveTasks() {
        return Collections.unmodifiableSortedSet(active);
    }

    @Override
    public SortedSet<TaskId> previousStandbyTasks() {
        return Collections.unmodifiableSortedSet(standby);
    }

    @Override
    public long lagFor(TaskId task) {
        Long end = knownEnds().get(task);
        if (!stateful.contains(task)) {
            throw new IllegalStateException("Expected a task with stores, but found " + task);
        }
        if (active.contains(task)) {
            return LAG_OF_RUNNING_TASK;
        }
        return end == null ? UNKNOWN_LAG : members.get(0).lag(task, end);
    }

    private Map<TaskId, Long> knownEnds() {
        if (ends == null) {
            throw new UnsupportedOperationException("Lags have not been computed; call kafkaStreamsStates(true)");
        }
        return ends;
    }

    @Override
    public SortedSet<TaskId> prevTasksByLag(String consumerClientId) {
        Map<TaskId, Long> lags = statefulTasksToLagSums();
        SortedSet<TaskId> tasks =
                new TreeSet<>(Comparator.comparingLong((TaskId task) -> lags.getOrDefault(task, Long.MAX_VALUE))
                        .thenComparing(Comparator.naturalOrder()));
        for (Candidate member : members) {
            if (member.id().equals(consumerClientId)) {
                tasks.addAll(member.owned());
                tasks.addAll(standby);
            }
        }
        tasks.retainAll(stateful);
        return tasks;
    }

    @Override
    public Map<TaskId, Long> statefulTasksToLagSums() {
        Map<TaskId, Long> lags = new TreeMap<>(knownEnds());
        lags.keySet().retainAll(stateful);
        stateful.forEach(task -> lags.put(task, lagFor(task)));
        return lags;
    }

    @Override
    public Optional<HostInfo> hostInfo() {
        return Optional.of(members.get(0).server())
                .filter(server -> !server.isEmpty())
                .map(HostInfo::buildFromEndpoint);
    }

    @Override
    public Map<String, String> clientTags() {
        return members.get(0).tags();
    }

    @Override
    public Optional<String> rackId() {
        return Optional.of(members.get(0).rack()).filter(rack -> !rack.isEmpty());
    }
}
