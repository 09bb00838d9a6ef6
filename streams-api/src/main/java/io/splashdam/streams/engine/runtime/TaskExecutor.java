package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.commit.OffsetRenewal;
import io.splashdam.streams.engine.input.EndMarks;
import io.splashdam.streams.engine.input.RecordDispatcher;
import io.splashdam.streams.engine.input.RecordQueue;
import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.input.WorkLimit;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.task.LocalPartitions;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.IdlePartitions;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.processor.TaskId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Drives the tasks of a {@link TaskRegistry} in short time slices, with the wall-clock time that its caller has set. The
 * {@link RecordDispatcher} passes them their records.
 *
 * <p>Owned by the stream thread.
 */
final class TaskExecutor {
    /** How long rows wait for a commit before they are sent without it. */
    private static final long LINGER_MS = 200;

    private final ProcessorTopology topology;
    private final OffsetRenewal renewal;
    private final EngineConfig config;
    private final LogClient logClient;
    private final TaskRegistry registry;
    private final LocalPartitions localPartitions;
    private final TimeSlice timeSlice;
    private final RecordDispatcher dispatcher;
    private final DeferredWork deferred;
    private final Replays replays;
    private final ReturnedLetters letters;
    private final List<IdlePartitions> idlePartitions;

    private List<Task> upstreamFirst = List.of();

    private boolean hasUncommitted;
    private long nowMs;
    private long sentMs;
    private boolean isEndUnfinished;
    private boolean isFilling;

    private volatile Map<TaskId, Long> idlingSinceMs = Map.of();

    TaskExecutor(
            ProcessorTopology topology,
            EngineConfig config,
            LogClient logClient,
            TaskRegistry registry,
            OffsetRenewal renewal) {
        this.renewal = renewal;
        this.topology = topology;
        this.config = config;
        this.logClient = logClient;
        this.registry = registry;
        this.localPartitions = registry.localPartitions();
        this.timeSlice = registry.timeSlice();
        this.dispatcher = registry.dispatcher();
        this.deferred = new DeferredWork(timeSlice);
        this.replays = new Replays(logClient, config.applicationId());
        this.letters = registry.returnedLetters();
        this.idlePartitions = registry.order().sourcesThatMeetBehindHolders().stream()
                .map(sources ->
                        new IdlePartitions(sources, new SourceProgress(config.applicationId(), logClient)::await))
                .toList();
    }

    /** Sets the order in which tasks receive the time: upstream tasks first. */
    void setTaskOrder(List<Task> ordered) {
        upstreamFirst = ordered;
        deferred.tasks(ordered);
        replays.setTasks(ordered);
        letters.onTasksChanged();
        dispatcher.arrange(registry.connected(ordered), registry::setClock);
    }

    /** See {@link TaskEngine#attach}. */
    void attach(RecordSource source, WorkLimit cacheLimit, Executor background) {
        timeSlice.attach(cacheLimit, source::wakeup);
        dispatcher.attach(source, background);
        replays.attach(background, timeSlice::wakeup);
        if (registry.takesReplays()) {
            letters.attach(background);
        }
    }

    /** See {@link TaskEngine#hasNext}. */
    boolean hasNext() {
        return !isFilling && dispatcher.hasNext();
    }

    /** While the {@link StoreFiller} reads tables, neither records nor the time may change them. */
    void setFilling(boolean isOn) {
        isFilling = isOn;
        upstreamFirst.forEach(task -> task.fill().setFrozen(isOn));
    }

    boolean isFilling() {
        return isFilling;
    }

    /** See {@link TaskEngine#processTimeSlice}. */
    int processTimeSlice() {
        try {
            int records = dispatcher.process(nowMs);
            hasUncommitted |= !dispatcher.nextOffsets().isEmpty();
            updateIdling();
            return records;
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, ProcessingFailure.OF_RECORD);
        }
    }

    /**
     * Sets the wall-clock time and runs the punctuations that are due. The time does not change between two calls. Must
     * also be called before {@link TaskEngine#start}.
     *
     * @return true if a punctuator was called
     * @throws ProcessingFailure if the user's code throws an exception
     */
    boolean punctuate(long nowMs) {
        this.nowMs = nowMs;
        dispatcher.setTime(nowMs);
        if (isFilling) {
            return false;
        }
        for (IdlePartitions each : idlePartitions) {
            var clocks = registry.queues().values().stream().map(RecordQueue::clock);
            if (dispatcher.hasInputLimit()) {
                each.advanceAtLimit(clocks);
            } else {
                each.advance(clocks, nowMs);
            }
        }
        renewOffsetsIfDue();
        timeSlice.begin();
        boolean hasPunctuated = false;
        try {
            hasUncommitted |= replays.poll(nowMs);
            // A new task must know what is held before it releases records, because they carry that time.
            hasUncommitted |= dispatcher.advanceClocks();
            for (Task task : upstreamFirst) {
                if (task.advanceWallClock(nowMs)) {
                    localPartitions.drain();
                    hasPunctuated = true;
                }
            }
            replayLetters();
            hasUncommitted |= dispatcher.advanceClocks() || hasPunctuated;
            hasUncommitted = hasUncommitted || dispatcher.hasUncommittedTimes();
            if (Math.abs(nowMs - sentMs) >= LINGER_MS) {

                sendBlocks();
            }
            return hasPunctuated;
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, ProcessingFailure.IN_PUNCTUATION);
        }
    }

    private void replayLetters() {
        letters.poll(nowMs);
        if (letters.process(nowMs)) {
            hasUncommitted = true;
            // The next owner of a task waits for the open transactions with its offsets.
            renewOffsets();
            timeSlice.wakeup();
        }
    }

    private void renewOffsetsIfDue() {
        if (!registry.queues().isEmpty() && renewal.isDue(nowMs)) {
            Map<TopicPartition, Long> positions = new HashMap<>();
            registry.queues().forEach((partition, queue) -> positions.put(partition, queue.position()));
            dispatcher.nextOffsets().putAll(renewal.renew(positions, nowMs));
            hasUncommitted |= !dispatcher.nextOffsets().isEmpty();
        }
    }

    void renewOffsets() {
        registry.queues().forEach((partition, queue) -> dispatcher.nextOffsets().put(partition, queue.position()));
        hasUncommitted |= !dispatcher.nextOffsets().isEmpty();
    }

    /** Sends the rows that have been collected for repartition topics. */
    void sendBlocks() {
        registry.outputs().flush();

        sentMs = nowMs;
    }

    private void updateIdling() {
        Map<TaskId, Long> before = idlingSinceMs;
        Set<TaskId> idling = dispatcher.idlingTasks();
        if (!idling.equals(before.keySet())) {
            idlingSinceMs =
                    idling.stream().collect(Collectors.toMap(task -> task, task -> before.getOrDefault(task, nowMs)));
        }
    }

    /** See {@link TaskEngine#idlingSinceMs}. */
    Map<TaskId, Long> idlingSinceMs() {
        return idlingSinceMs;
    }

    /** See {@link InputEnd#endInput}. */
    boolean endInput(Predicate<TaskId> isEnding, String node) {
        boolean hasChanged = false;
        isEndUnfinished = false;
        try {
            for (Task task : upstreamFirst) {
                if (!isEndUnfinished && isEnding.test(task.id()) && endInput(task, node)) {
                    localPartitions.drain();
                    hasChanged = true;
                }
            }
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, ProcessingFailure.IN_PUNCTUATION);
        }
        hasUncommitted |= hasChanged;
        return hasChanged;
    }

    /** The end is like a source record behind all others. Its position is committed, so that the next task continues behind it. */
    private boolean endInput(Task task, String node) {
        if (registry.order().endsTaskByTask(task.id().subtopology(), node)) {
            Set<TopicPartition> inputs =
                    logClient.committedOffsets(config.applicationId()).keySet();
            Position end = logClient.committedMetadata(config.applicationId(), inputs).values().stream()
                    .map(text -> MergeState.decodeOfTask(
                                    CommitMetadata.decode(text).order())
                            .lowerBound())
                    .reduce(task.lowerBound(), Position::max)
                    .successor();
            task.begin(end, task.isTentative());
            renewOffsets();
        }
        if (!task.clock().isHeldBack(node)) {
            return task.endInput(node);
        }
        // The times of the operators are committed with the offsets.
        renewOffsets();
        isEndUnfinished = !task.closeOldWindows(node);
        if (!isEndUnfinished) {
            task.endInput(node);
        }
        return true;
    }

    /** See {@link InputEnd#isEndUnfinished}. */
    boolean isEndUnfinished() {
        return isEndUnfinished;
    }

    /** Notifies an operator in those of the tasks that have not done so, and sets their {@link EndMarks}. */
    void endInput(Set<TaskId> tasks, String node, int number, Runnable finishCalls) {
        Set<TaskId> ending = registry.queues().values().stream()
                .filter(queue -> queue.endMark() < number)
                .map(queue -> queue.task().id())
                .filter(tasks::contains)
                .collect(Collectors.toSet());
        endInput(ending::contains, node);
        finishCalls.run();
        hasUncommitted |= !ending.isEmpty();
        for (RecordQueue queue : registry.queues().values()) {
            if (!isEndUnfinished && ending.contains(queue.task().id())) {
                queue.setEndMark(number);
                dispatcher.nextOffsets().put(queue.partition(), queue.position());
            }
        }
    }

    /** Returns the exception for an operator that has failed while a commit began. */
    RuntimeException commitFailure(OperatorFailure failure) {
        return ProcessingFailure.of(failure, topology, ProcessingFailure.IN_COMMIT);
    }

    /** Returns a test for whether all dead letters that have been replayed until now have been processed. */
    BooleanSupplier checkReplays() {
        BooleanSupplier ofRetries = replays.check();
        BooleanSupplier ofSteps = letters.check();
        return () -> ofRetries.getAsBoolean() && ofSteps.getAsBoolean();
    }

    DeferredWork deferred() {
        return deferred;
    }

    /** See {@link TaskEngine#forwardAsyncResults}. */
    void forwardAsyncResults() {
        try {
            hasUncommitted |= deferred.forwardReady(localPartitions::drain);
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, ProcessingFailure.OF_RECORD);
        }
    }

    /** See {@link DeferredWork#restore}. */
    void restoreCalls() {
        try {
            if (deferred.restore()) {
                hasUncommitted = true;
                // The results carry what is held, so that has to be known before the first call ends.
                dispatcher.advanceClocks();
            }
            localPartitions.drain();
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, ProcessingFailure.OF_RECORD);
        }
    }

    /** See {@link DeferredWork#awaitAll}. */
    void awaitCalls(long untilMs) {
        try {
            hasUncommitted |= deferred.awaitAll(untilMs, localPartitions::drain);
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, ProcessingFailure.OF_RECORD);
        }
    }

    /**
     * Completes the work for a commit, and stores the records that still wait for calls.
     *
     * @param flush forwards the changes in caches
     */
    void prepareCommit(Runnable flush) {
        do {
            drain();
        } while ((!isFilling && dispatcher.advanceClocks()) || deferred.blocksCommit());
        deferred.beginFlush();
        flush.run();
        Set<WaitingRecords> marked = deferred.store();
        if (!marked.isEmpty()) {
            registry.queues().values().stream()
                    .filter(queue -> marked.contains(queue.task().waiting()))
                    .forEach(queue -> dispatcher.nextOffsets().put(queue.partition(), queue.position()));
        }
    }

    /** Processes all records in in-memory partitions, and waits for the calls that a commit cannot store. */
    void drain() {
        localPartitions.drain();
        deferred.awaitStorable(localPartitions::drain);
    }

    /** Returns true if something has been processed since the last commit began. */
    boolean hasUncommitted() {
        return hasUncommitted;
    }

    /** Called when a commit of everything processed so far has begun. */
    void onCommitBegun() {
        registry.metrics().update();
        letters.onCommitBegun();
        dispatcher.nextOffsets().clear();
        hasUncommitted = false;
    }

    long nowMs() {
        return nowMs;
    }
}
