package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.order.Merge;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.GroupClock;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tasks whose input records are merged together: a single task, or all tasks that exchange records in memory. They wait
 * at their sources and never in an exchange, so a cycle of exchanges cannot block them.
 *
 * <p>Owned by the stream thread.
 */
public final class ConnectedTasks {
    private final List<RecordQueue> queues;
    private final List<Task> deferring;

    /** The tasks that read both a partition of the log and an exchange. */
    private final Set<Task> joining = new HashSet<>();

    private final boolean isInterleaving;
    private final boolean hasSeveralInputs;
    private final Collection<Task> tasks;
    private final PostponedSteps postponed;
    private final List<Lane> overtaken = new ArrayList<>();
    private Merge<Lane> merge = new Merge<>(List.of());
    private int laneCount;
    private final boolean isWaiting;
    private boolean isStopped;
    private boolean needsRound;
    private boolean awaitsScan;

    /** The awaited lanes while only a new record or promise can change anything, so that polls skip the lanes. */
    private @Nullable List<Lane> blockedBy;

    /** The lane whose next record waits for the steps that its watermark has caused. */
    private @Nullable Lane interrupted;

    /** The greatest logical time of the processed records. */
    private long latestMs = Long.MIN_VALUE;

    /** Null if the time of the tasks advances only with the timestamps of their records. */
    private @Nullable GroupClock clock;

    /** Null unless other tasks merge the records of these with those of other tasks of this thread. */
    private @Nullable Alignment alignment;

    /**
     * @param tasks upstream tasks first
     * @param isLocal returns true if a topic is replaced by in-memory partitions
     * @param isWaiting false if only the records that have been read are ordered
     */
    ConnectedTasks(
            Map<Task, SubTopology> tasks,
            Predicate<String> isLocal,
            Collection<RecordQueue> allQueues,
            boolean isWaiting) {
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
        this.hasSeveralInputs = hasAnySeveralInputs;
        this.deferring = tasks.keySet().stream()
                .filter(task -> task.deferring().isPresent())
                .toList();
        // With equal timestamps, a record that a task reads itself precedes one that has to pass an exchange first.
        this.queues = allQueues.stream()
                .filter(queue -> tasks.containsKey(queue.task()))
                .sorted(Comparator.comparing(queue -> !joining.contains(queue.task())))
                .toList();
        this.tasks = tasks.keySet();
        this.postponed = this.tasks.stream().map(Task::postponedSteps).findAny().orElseGet(PostponedSteps::new);
        this.isWaiting = isWaiting;
    }

    public List<RecordQueue> queues() {
        return queues;
    }

    public void setClock(GroupClock ofTasks) {
        clock = ofTasks;
    }

    @Nullable
    GroupClock clock() {
        return clock;
    }

    void setAlignment(Alignment withOthers) {
        alignment = withOthers;
    }

    @Nullable
    Alignment alignment() {
        return alignment;
    }

    long latestMs() {
        return latestMs;
    }

    boolean awaitsScan() {
        return awaitsScan;
    }

    /** Returns true if the records that the tasks need next are in the log. */
    boolean awaitsFetch() {
        List<Lane> lanes = awaited();
        return lanes.isEmpty()
                ? isEmpty() && !isReadToEnd()
                : lanes.stream().anyMatch(lane -> !lane.queue().isReadToEnd());
    }

    /** Returns true if all records that the log had at the last fetch have been read. */
    boolean isReadToEnd() {
        return queues.stream().allMatch(RecordQueue::isReadToEnd);
    }

    /** Returns true if the time of the tasks depends on what other tasks commit, also while no record waits. */
    boolean followsWriters() {
        return clock != null && (needsRound || queues.stream().anyMatch(RecordQueue::isSplit));
    }

    /** See {@link GroupClock#follow}. */
    void follow(InputContext context, long finishedRound) {
        needsRound = clock != null
                && clock.follow(
                        context.applicationClock(),
                        context.nowMs(),
                        finishedRound,
                        context.nextRound(),
                        this::lowerBoundMs);
    }

    private long lowerBoundMs(long round) {
        return queues.stream()
                .flatMap(queue -> queue.lanes().stream())
                .map(lane -> lane.hasNext() && !lane.isTentative() ? lane.position() : lane.lowerBound(round))
                .mapToLong(position -> position.timeMs())
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Returns true if later tasks need a commit to learn the time of these. Tasks without a clock remove the times of earlier runs. */
    boolean hasUncommittedTimes(long nowMs) {
        return clock != null
                ? clock.hasUncommitted(nowMs)
                : queues.stream().anyMatch(queue -> queue.clock().isOutdated(Set.of()));
    }

    /** Notes the times for a commit. Returns the partitions whose offsets have to be committed with them. */
    List<TopicPartition> commitTimes(long nowMs) {
        return clock != null
                ? clock.onCommit(nowMs)
                : queues.stream()
                        .filter(queue -> queue.clock().commitTimes(Map.of()))
                        .map(RecordQueue::partition)
                        .toList();
    }

    /** Processes the next record of a lane that {@link #next} has returned. Returns false if steps have to run first. */
    boolean process(Lane lane) {
        long timeMs = lane.position().timeMs();
        if (timeMs >= latestMs) {
            latestMs = lane.isTentative() ? latestMs : timeMs;
        } else if (lane.queue().isOrdered()) {
            lane.queue().task().meter().onStraggler(lane.isOvertaken());
        }
        if (!lane.equals(interrupted)) {
            lane.queue().task().begin(lane.position(), lane.isTentative());
        }
        if (clock != null) {
            clock.beforeRecord(lane.queue().clock(), lane.nextTimestampMs(), timeMs);
        }
        if (hasSteps()) {
            interrupted = lane;
            return false;
        }
        interrupted = null;
        lane.processNext();
        lane.queue().task().finish();
        return true;
    }

    /** Returns true if all records that have been read are processed. */
    boolean isEmpty() {
        for (RecordQueue queue : queues) {
            if (!queue.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if {@link PostponedSteps} have to run before the next record. */
    boolean hasSteps() {
        return !postponed.isEmpty();
    }

    void runStep() {
        postponed.runNext();
    }

    /** Returns true if a step or a record can be processed now. */
    boolean isReady() {
        return hasSteps() ? !isSaturated() : next() != null;
    }

    private boolean isSaturated() {
        for (int i = 0; i < deferring.size(); i++) {
            if (deferring.get(i).deferring().isSaturated()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the tasks, upstream tasks first. */
    Collection<Task> tasks() {
        return tasks;
    }

    /** Must be called before {@link #next} if records or promises were added, or time has passed. */
    void refresh() {
        overtaken.removeIf(Lane::rejoin);
        // A lane may have had no position during the scan.
        blockedBy = awaitsScan ? null : blockedBy;
        awaitsScan = false;
        for (RecordQueue queue : queues) {
            awaitsScan |= queue.clock().awaitsScan();
            blockedBy = queue.takeChange() ? null : blockedBy;
        }
        if (blockedBy != null) {
            return;
        }
        int count = 0;
        boolean hasMoved = false;
        for (RecordQueue queue : queues) {
            count += queue.lanes().size();
            queue.checkEmpty();
            for (Lane lane : queue.lanes()) {
                hasMoved |= lane.reconsider();
            }
        }
        if (count != laneCount || hasMoved) {
            laneCount = count;
            merge = new Merge<>(
                    isStopped
                            ? List.of()
                            : queues.stream()
                                    .flatMap(queue -> queue.lanes().stream())
                                    .toList());
        }
        merge.refresh();
    }

    /** Leaves the queued records to the next run. Postponed steps still run. */
    void stopInput() {
        isStopped = true;
        laneCount = -1;
        blockedBy = null;
    }

    boolean hasSeveralInputs() {
        return hasSeveralInputs;
    }

    /**
     * Returns true if the exchanges must be empty before a record of this queue is processed. Otherwise a task could
     * receive a later record first: from the log, through a second exchange, or from another task in between.
     */
    boolean needsEmptyExchanges(RecordQueue queue) {
        return isInterleaving || (!joining.isEmpty() && joining.contains(queue.task()));
    }

    /** Returns the lane whose record is next. Null if there is none, if a scan or steps are left, or if a task holds too many asynchronous calls. */
    @Nullable
    Lane next() {
        if (blockedBy != null || awaitsScan || hasSteps() || isSaturated()) {
            return null;
        }
        Lane lane = isWaiting ? merge.next() : merge.first();
        Lane earlier = lane == null ? null : lane.queue().unpositionedBefore(lane);
        if (earlier == null) {
            return lane;
        }
        merge.prefer(earlier);
        return earlier;
    }

    /** Returns the lanes for which the earliest record waits. */
    List<Lane> awaited() {
        return blockedBy != null ? blockedBy : isWaiting ? merge.awaited() : List.of();
    }

    /** Returns the wall-clock time since which the oldest record of some lanes has been queued. */
    long oldestQueuedMs(Predicate<Lane> isCounted) {
        return queues.stream()
                .flatMap(queue -> queue.lanes().stream())
                .filter(isCounted)
                .mapToLong(Lane::queuedMs)
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** See {@link Lane#overtake}. */
    void overtake(Lane lane) {
        lane.overtake();
        overtaken.add(lane);
        blockedBy = null;
    }

    /** Returns true if a round is needed even if no record waits. */
    boolean wantsRound() {
        return !overtaken.isEmpty();
    }

    /** Returns {@link #awaited}, and keeps that result if possible. Must directly follow {@link #refresh}. */
    List<Lane> block() {
        List<Lane> lanes = awaited();
        if (blockedBy == null && (lanes.isEmpty() ? isEmpty() : lanes.stream().allMatch(Lane::dependsOnlyOnLog))) {
            blockedBy = lanes;
        }
        return lanes;
    }
}
