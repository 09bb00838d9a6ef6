package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tasks whose input records are ordered by time together: a single task, or all tasks that exchange records in memory.
 * They wait at their sources and never in an exchange, so a cycle of exchanges cannot block them.
 *
 * <p>Owned by the stream thread.
 */
final class ConnectedTasks {
    private final List<InputQueue> queues;
    private final List<Task> deferring;

    /** The tasks that read both a partition of the log and an exchange. */
    private final Set<Task> joining = new HashSet<>();

    private final boolean isInterleaving;
    private final boolean hasSeveralInputs;
    private final boolean isExchanging;
    private final Collection<Task> tasks;
    private final Function<List<InputQueue>, InputOrder> orders;
    private InputOrder order;

    /**
     * @param tasks upstream tasks first
     * @param isLocal returns true if a topic is replaced by in-memory partitions
     */
    ConnectedTasks(
            Map<Task, SubTopology> tasks,
            Predicate<String> isLocal,
            Collection<InputQueue> allQueues,
            Function<List<InputQueue>, InputOrder> orders) {
        boolean isAnyInterleaving = false;
        boolean hasAnySeveralInputs = false;
        for (Map.Entry<Task, SubTopology> each : tasks.entrySet()) {
            List<String> topics = each.getValue().sources().stream()
                    .flatMap(source -> source.topics().stream())
                    .toList();
            long exchanges = topics.stream().filter(isLocal).count();
            boolean isRelay =
                    each.getValue().sinks().stream().map(SinkNode::topic).anyMatch(isLocal);
            isAnyInterleaving |= exchanges > 1 || (exchanges == 1 && isRelay);
            hasAnySeveralInputs |= topics.size() > 1;
            if (exchanges > 0 && topics.size() > exchanges) {
                joining.add(each.getKey());
            }
        }
        this.isInterleaving = isAnyInterleaving;
        this.isExchanging = tasks.size() > 1;
        this.hasSeveralInputs = hasAnySeveralInputs;
        this.deferring =
                tasks.keySet().stream().filter(Task::hasDeferringOperators).toList();
        // With equal timestamps, a record that a task reads itself precedes one that has to pass an exchange first.
        this.queues = allQueues.stream()
                .filter(queue -> tasks.containsKey(queue.task()))
                .sorted(Comparator.comparing(queue -> !joining.contains(queue.task())))
                .toList();
        this.tasks = tasks.keySet();
        this.orders = orders;
        this.order = orders.apply(queues);
    }

    List<InputQueue> queues() {
        return queues;
    }

    /** Returns the tasks, upstream tasks first. */
    Collection<Task> tasks() {
        return tasks;
    }

    InputOrder order() {
        return order;
    }

    /**
     * Leaves out all records but those whose results a worker has computed. These wait for older records only if a task
     * depends on stream time, because the older ones would be late in the next run.
     */
    void keepOnlyComputed() {
        List<InputQueue> computed =
                queues.stream().filter(InputQueue::hasWorker).toList();
        order = tasks.stream().anyMatch(Task::dependsOnStreamTime)
                ? orders.apply(computed)
                : new InputOrder(computed, InputOrder.NEVER_WAIT, partition -> true);
    }

    boolean isExchanging() {
        return isExchanging;
    }

    /** Returns true if a task has several inputs, whose order decides its results. */
    boolean hasSeveralInputs() {
        return hasSeveralInputs;
    }

    /**
     * Returns true if the exchanges must be empty before a record of this queue is processed. Otherwise a task could
     * receive a later record first: from the log, through a second exchange, or from another task in between.
     */
    boolean needsEmptyExchanges(InputQueue queue) {
        return isInterleaving || (!joining.isEmpty() && joining.contains(queue.task()));
    }

    /**
     * Returns the queue whose record is next. Null if there is none, or if a task holds too many asynchronous calls.
     */
    @Nullable
    InputQueue next() {
        for (int i = 0; i < deferring.size(); i++) {
            if (deferring.get(i).isSaturated()) {
                return null;
            }
        }
        return order.next();
    }
}
