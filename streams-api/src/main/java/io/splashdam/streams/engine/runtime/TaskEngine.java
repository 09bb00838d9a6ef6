package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.RawStore;
import io.splashdam.state.StateStores;
import io.splashdam.streams.engine.commit.ChangelogExpiry;
import io.splashdam.streams.engine.commit.CommitCycle;
import io.splashdam.streams.engine.commit.CommitOffsets;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.commit.InputOffsets;
import io.splashdam.streams.engine.commit.OffsetMetadata;
import io.splashdam.streams.engine.commit.RepartitionPurge;
import io.splashdam.streams.engine.input.EndMarks;
import io.splashdam.streams.engine.input.RecordDispatcher;
import io.splashdam.streams.engine.input.RecordQueue;
import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.input.WorkLimit;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.RestoredTask;
import io.splashdam.streams.engine.restore.StartOffsets;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.restore.TaskStores;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.OrderPlan;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the tasks of the sub-topologies that commit together. The engine has no thread and no clock of its own: its
 * methods are called by a {@link StreamThread}, which passes the current time.
 *
 * <p>Owned by one thread. After any exception the engine must be closed. Uncommitted work is then lost; committed work
 * is not affected.
 */
public final class TaskEngine implements AutoCloseable {
    /** How long the results of workers and calls are processed before the engine closes. */
    private static final long MAX_FINISH_MS = 5_000;

    private final EngineConfig config;
    private final LogClient logClient;
    private final OutputTransaction transaction;
    private final StoreOpener stores;
    private final StartOffsets startOffsets;
    private final RepartitionPurge repartitionPurge;
    private final ChangelogExpiry changelogExpiry;

    private final TaskRegistry registry;
    private final TaskExecutor taskExecutor;
    private final OffsetMetadata offsetMetadata;
    private final Map<TopicPartition, Long> committing = new LinkedHashMap<>();
    private final CommitCycle commitCycle;
    private final CommitOffsets commitOffsets = new CommitOffsets();
    private final InputOffsets inputOffsets = new InputOffsets();
    private final StoreFlush storeFlush;
    private final GroupRestore groupRestore;
    private volatile RunningTasks running = RunningTasks.of(List.of());
    private boolean hasCommitted;
    private boolean isOutdated;

    /** Creates an engine that obtains its transaction from the log client. */
    public TaskEngine(
            ProcessorTopology topology,
            TaskPlan taskPlan,
            EngineConfig config,
            LogClient logClient,
            StoreOpener stores) {
        this(
                topology,
                taskPlan,
                config,
                logClient,
                stores,
                logClient.transaction(config.applicationId(), config.taskGroup(), config.guarantee()));
    }

    /** Creates an engine that writes to the given transaction, for example that of a group member. */
    public TaskEngine(
            ProcessorTopology topology,
            TaskPlan taskPlan,
            EngineConfig config,
            LogClient logClient,
            StoreOpener stores,
            OutputTransaction transaction) {
        this.config = config;
        this.logClient = logClient;
        this.transaction = transaction;
        this.stores = stores;
        if (taskPlan.order().equals(OrderPlan.ARRIVAL) && topology.hasWatermarks()) {
            taskPlan = taskPlan.withOrder(
                    OrderPlan.alone(config.applicationId(), config.exchange() == ExchangeMode.LOCAL, topology),
                    logClient::partitionCount);
        }
        this.startOffsets = new StartOffsets(topology, taskPlan, config, logClient);
        this.repartitionPurge = new RepartitionPurge(topology, config, logClient);
        this.changelogExpiry = new ChangelogExpiry(config, logClient, stores.changelogSettings());
        this.registry = new TaskRegistry(topology, taskPlan, config, logClient, transaction, stores);
        this.taskExecutor = new TaskExecutor(topology, config, logClient, registry);
        this.offsetMetadata = new OffsetMetadata(config, logClient, registry.queues(), registry.downstreamTimes());
        this.commitCycle = new CommitCycle(
                transaction,
                store -> topology.changelogTopic(config.applicationId(), store),
                offsetMetadata::of,
                config.metrics().meter());
        this.storeFlush = new StoreFlush(stores);
        this.groupRestore = new GroupRestore(
                taskPlan,
                new TaskStores(taskPlan, config, logClient, stores),
                registry,
                storeFlush,
                () -> logClient.committedOffsets(config.applicationId()));
    }

    /** Creates all tasks of a group of sub-topologies; see {@link #start(List, IntPredicate)}. */
    public Map<TopicPartition, Long> start(List<SubTopology> group) {
        return start(group, partition -> true);
    }

    /**
     * Creates the tasks of a group of sub-topologies and restores their stores.
     *
     * @param group sub-topologies in the order of {@link TaskPlan#groups}
     * @param isAssigned selects the partitions whose tasks are created; must select all if records are exchanged in memory
     *     between sub-topologies
     * @return the offsets from which the source partitions have to be read
     */
    public Map<TopicPartition, Long> start(List<SubTopology> group, IntPredicate isAssigned) {
        stores.awaitGlobalStores();
        transaction.open();
        run(groupRestore.build(group, isAssigned, taskExecutor.nowMs()));
        Map<TopicPartition, Long> committed = logClient.committedOffsets(config.applicationId());
        committed.forEach(registry::onStarted);
        inputOffsets.onCommitted(committed);
        boolean isReset = offsetMetadata.resume(committed.keySet());
        startOffsets.checkCommitted(registry.inputs(), committed, registry.tasks());
        Map<TopicPartition, Long> start = startOffsets.of(registry.inputs(), committed, taskExecutor.nowMs());
        commitOffsets.onStarted(start, committed, isReset ? start : startOffsets.chosenByTime(start, committed));
        registry.downstreamTimes().start(start);
        registry.onReading(start, committed);
        taskExecutor.restoreCalls();
        return start;
    }

    /**
     * Lets up to {@code count} more threads run the stateless tasks before a repartitioning in memory (ADR 57). Must be
     * called directly after {@link #start}.
     */
    public void startWorkers(int count) {
        taskExecutor.startWorkers(count);
    }

    /** Waits until the workers have ended. Only the records that they have computed can then be processed. */
    public void stopWorkers() {
        registry.stopWorkers();
    }

    /**
     * Stops the workers, and processes what they have computed, and waits for open calls, so that no function is called again for these records.
     * If the downstream functions have become too slow for that, the rest is left to the next run, as after a crash.
     *
     * @throws ProcessingFailure if the user's code throws an exception
     */
    void finishWorkers() {
        stopWorkers();
        long endMs = registry.timeSlice().nowMs() + MAX_FINISH_MS;
        while (hasNext() && registry.timeSlice().nowMs() < endMs) {
            processTimeSlice();
            finishCalls(endMs);
            if (pressure() != CommitSchedule.Pressure.NONE) {
                commit();
            }
        }
        finishCalls(endMs);
    }

    /** Waits until no call is open, or the thread's clock has reached a time. Commits meanwhile, so that no transaction times out. */
    private void finishCalls(long endMs) {
        while (hasPendingAsyncCalls() && registry.timeSlice().nowMs() < endMs) {
            taskExecutor.awaitCalls(Math.min(endMs, registry.timeSlice().nowMs() + PollLoop.MAX_WAIT_MS));
            commitIfNeeded();
        }
    }

    private void commitAndFinishCalls() {
        commitIfNeeded();
        finishCalls(Long.MAX_VALUE);
    }

    /** Starts without tasks. Tasks are later {@linkplain #add added} and {@linkplain #remove removed}. */
    public void open() {
        stores.awaitGlobalStores();
        transaction.open();
    }

    /** Adds a restored task and starts it. The engine closes its stores, also after a failure. */
    public void add(SubTopology part, RestoredTask restored) {
        StateStores opened = restored.stores();
        try {
            finishCommit();
            registry.build(part, restored.id().partition(), opened, taskExecutor.nowMs());
        } finally {
            if (opened != null && !registry.has(restored.id())) {
                opened.close();
            }
        }
        restored.committed().forEach(registry::onStarted);
        inputOffsets.onCommitted(restored.committed());
        boolean isReset = offsetMetadata.resume(restored.committed().keySet());
        commitOffsets.onAdded(
                restored.offsets(),
                isReset ? restored.offsets() : startOffsets.chosenByTime(restored.offsets(), restored.committed()));
        registry.onReading(restored.offsets(), restored.committed());
        storeFlush.onChanged(restored.replayed());
        runByIds();
        taskExecutor.restoreCalls();
    }

    /** Closes and removes a task. It must not have uncommitted work. */
    public void remove(TaskId id) {
        finishCommit();
        Task task = registry.task(id);
        StateStores opened = task.stores();
        List<TopicPartition> read = registry.remove(task);
        offsetMetadata.remove(read);
        commitOffsets.onRemoved(read);
        runByIds();
        if (opened != null) {
            long position;
            try (task) {
                opened.write(taskExecutor.nowMs());
                position = TaskStores.position(opened);
            }
            stores.onPositionStored(id, position);
        } else {
            task.close();
        }
    }

    /**
     * Lets the source that reads a partition read the same partition of another topic. The caller has to order the
     * records of that task from now on, as a test driver does.
     */
    public void addInput(TopicPartition known, String topic) {
        registry.addInput(known, topic);
        taskExecutor.setTaskOrder(commitCycle.tasks());
    }

    private void runByIds() {
        run(registry.tasks().stream().sorted(Comparator.comparing(Task::id)).toList());
    }

    private void run(List<Task> upstreamFirst) {
        taskExecutor.setTaskOrder(upstreamFirst);
        commitCycle.tasks(upstreamFirst, taskExecutor::drain);
        running = RunningTasks.of(upstreamFirst);
    }

    /**
     * Returns the tasks that hold records back because of {@code max.task.idle.ms}, and since when. May be called by any
     * thread.
     */
    public Map<TaskId, Long> idlingSinceMs() {
        return taskExecutor.idlingSinceMs();
    }

    /** Returns the offsets that have been read and committed. May be called by any thread. */
    public InputOffsets inputOffsets() {
        return inputOffsets;
    }

    /** Adds a copy of a batch to the queue of its partition. */
    public void add(SourceBatch batch) {
        inputOffsets.onRead(batch);
        registry.dispatcher().add(batch);
    }

    private boolean hasQueued() {
        return registry.dispatcher().hasQueued();
    }

    /** Returns true if records have been added and not processed, and need more than the progress of other tasks. */
    boolean isBusy() {
        return registry.dispatcher().isBusy();
    }

    /** Returns true if {@link #processTimeSlice} would process a record. */
    boolean hasNext() {
        return taskExecutor.hasNext();
    }

    /**
     * Processes queued records for a short time, the oldest first. Returns their number.
     *
     * @throws ProcessingFailure if the user's code throws an exception
     */
    public int processTimeSlice() {
        return taskExecutor.processTimeSlice();
    }

    /**
     * Processes all records of a batch. This is for callers without a {@link StreamThread}, such as test drivers.
     *
     * @throws ProcessingFailure if the user's code throws an exception
     */
    public void process(SourceBatch batch) {
        add(batch);
        processQueued();
    }

    /** Processes all queued records like {@link #process}. */
    public void processQueued() {
        while (hasQueued()) {
            if (processTimeSlice() == 0 && hasQueued()) {
                // The records wait for asynchronous calls or for a worker.
                registry.timeSlice()
                        .await(registry.timeSlice().nowMs() + Math.min(asyncDueInMs(), TimeSlice.DURATION_MS));
                forwardAsyncResults();
            }
        }
    }

    /**
     * Notifies an operator in some tasks that the input has ended, and commits the results.
     *
     * @return true if anything has changed
     * @throws ProcessingFailure if the user's code throws an exception
     */
    public boolean endInput(Predicate<TaskId> isEnding, String node) {
        commitAndFinishCalls();
        boolean hasChanged = taskExecutor.endInput(isEnding, node);
        commitAndFinishCalls();
        return hasChanged;
    }

    /**
     * Does the same in some tasks of a group, and commits {@code number} as their {@linkplain EndMarks marks}.
     *
     * @return true if this engine runs any of them
     */
    public boolean endInput(Set<TaskId> tasks, String node, int number) {
        commitAndFinishCalls();
        taskExecutor.endInput(tasks, node, number, () -> finishCalls(Long.MAX_VALUE));
        commitIfNeeded();
        return tasks.stream().anyMatch(registry::has);
    }

    /** Returns true if the last call of {@code endInput} has closed only the oldest windows of a backfill, and has to be repeated. */
    boolean isEndUnfinished() {
        return taskExecutor.isEndUnfinished();
    }

    /** Commits, and returns true if a node still holds records in any task. */
    public boolean holdsRecords(String node) {
        commitAndFinishCalls();
        return registry.tasks().stream().anyMatch(task -> task.holdsRecords(node));
    }

    /** Called when all tasks of the group have ended their input. Further records remove the marks. */
    public void onInputEnded() {
        registry.queues().values().forEach(RecordQueue::onInputEnded);
    }

    /** Commits if there is something to commit, and waits for a pending commit otherwise. */
    public void commitIfNeeded() {
        // A watermark can change a store without any result. That is worth no commit until the store is written.
        boolean hasChangedStores = commitCycle.tasks().stream()
                .flatMap(task -> Stream.ofNullable(task.stores()))
                .flatMap(opened -> opened.all().stream())
                .anyMatch(store -> store.dirtyCount() > 0);
        if (hasUncommitted() || hasChangedStores) {
            commit();
        } else {
            finishCommit();
        }
    }

    /**
     * Connects the engine to its thread. Must be called before the first task is created.
     *
     * @param source reports whether a partition has been read to its end, and is woken up when there are results of
     *     asynchronous calls or workers
     * @param cacheLimit limits the changes that caches hold until a commit
     * @param background runs the requests of {@code WriterProgress} and {@link Replays}
     */
    void attach(RecordSource source, WorkLimit cacheLimit, Executor background) {
        taskExecutor.attach(source, cacheLimit, background);
        source.setOutOfRangePolicy(startOffsets.outOfRange(taskExecutor::nowMs, () -> isOutdated = true));
    }

    /** Returns true if a source topic has been created again, so that a new engine has to continue after a commit. */
    boolean isOutdated() {
        return isOutdated;
    }

    /**
     * Returns how long the flush of a commit may take, in milliseconds: a quarter of a transaction's timeout. Without
     * transactions, the commit interval is allowed too.
     */
    long flushBudgetMs(long commitIntervalMs) {
        long partMs = logClient.transactionTimeoutMs() / 4;
        return config.guarantee() == ProcessingGuarantee.EXACTLY_ONCE ? partMs : Math.max(partMs, commitIntervalMs);
    }

    /**
     * Sets the wall-clock time and runs the punctuations that are due. The time does not change between two calls. Must
     * also be called before {@link #start}.
     *
     * @return true if a punctuator was called
     * @throws ProcessingFailure if the user's code throws an exception
     */
    public boolean punctuate(long nowMs) {
        return taskExecutor.punctuate(nowMs);
    }

    /**
     * Forwards the results of completed asynchronous calls.
     *
     * @throws ProcessingFailure if such a call has failed, or the user's code throws an exception
     */
    public void forwardAsyncResults() {
        taskExecutor.forwardAsyncResults();
    }

    /** Returns true if a commit would have to wait for asynchronous calls, because it cannot store all waiting records. */
    boolean hasBlockingCalls() {
        return taskExecutor.deferred().blocksCommit();
    }

    /** Says why {@link #hasBlockingCalls} is true. */
    String commitObstacle() {
        return taskExecutor.deferred().obstacle();
    }

    /** Returns true while asynchronous calls are pending. */
    public boolean hasPendingAsyncCalls() {
        return !taskExecutor.deferred().isEmpty();
    }

    /** Returns the time in milliseconds after which {@link #forwardAsyncResults} must be called at the latest. */
    public long asyncDueInMs() {
        return taskExecutor.deferred().dueInMs();
    }

    /** Sets the wall-clock time for reading, while {@link #punctuate} must not be called. */
    void setReadTime(long nowMs) {
        registry.dispatcher().setTime(nowMs);
    }

    /** Must be called before each poll; see {@link RecordDispatcher#prepareRead}. Returns the partitions to pause. */
    Set<TopicPartition> prepareRead() {
        return registry.dispatcher().prepareRead();
    }

    /** Returns the time in milliseconds after which {@link #prepareRead} must be called again at the latest. */
    long readDueInMs() {
        return registry.dispatcher().roundDueInMs();
    }

    /**
     * Returns a test that becomes true when the tasks have learned the times that their writers have committed by now.
     * The next {@link #punctuate} applies them.
     */
    BooleanSupplier checkTime() {
        return registry.dispatcher().checkTime();
    }

    /** See {@link Replays#check}. */
    BooleanSupplier checkReplays() {
        return taskExecutor.replays().check();
    }

    /** Returns true if there is something to commit. */
    public boolean hasUncommitted() {
        return taskExecutor.hasUncommitted() || commitOffsets.hasChosen();
    }

    /** Returns true if the log may keep outputs of records whose offsets have not been committed. */
    boolean hasUncommittedOutputs() {
        return taskExecutor.hasUncommitted() && transaction.writesWithoutCommit();
    }

    /** Returns whether a limit requires an early commit. */
    CommitSchedule.Pressure pressure() {
        if (registry.dispatcher().areStoresFull()
                || commitCycle.tasks().stream().anyMatch(Task::isCommitRequested)) {
            return CommitSchedule.Pressure.COMMIT;
        }
        boolean isFull = transaction.bufferedBytes() > config.maxCommitBytes()
                || registry.timeSlice().cacheRoom() <= 0;
        return isFull ? CommitSchedule.Pressure.BEGIN_COMMIT : CommitSchedule.Pressure.NONE;
    }

    /**
     * Commits everything and waits until the commit is durable.
     *
     * @throws ProcessingFailure if the user's code throws an exception while changes of tables are forwarded
     */
    public void commit() {
        finishCommit();
        beginCommit(() -> {});
        finishCommit();
    }

    /**
     * Begins to commit everything that has been processed, and returns before the commit is durable. A pending commit
     * is completed first. Records that are processed from now on belong to the next commit. If this commit fails, they
     * are lost as well.
     *
     * @param onCompletion called by any thread when {@link #finishCommit} no longer has to wait
     * @throws ProcessingFailure if the user's code throws an exception while changes of tables are forwarded
     */
    public void beginCommit(Runnable onCompletion) {
        finishCommit();
        Map<TopicPartition, Long> nextOffsets = registry.dispatcher().nextOffsets();
        try {
            taskExecutor.prepareCommit(() -> registry.timeSlice().flush(commitCycle::flush));
            taskExecutor.sendBlocks();
            registry.dispatcher().commitTimes();
            commitOffsets.addTo(nextOffsets);
            boolean hasRead = inputOffsets.differFromCommitted(nextOffsets);
            registry.downstreamTimes().addOffsets(nextOffsets);
            storeFlush.onChanged(commitCycle.begin(nextOffsets, hasRead, onCompletion));
        } catch (OperatorFailure e) {
            throw taskExecutor.commitFailure(e);
        }
        committing.putAll(nextOffsets);
        taskExecutor.onCommitBegun();
        if (commitCycle.isComplete() || commitCycle.isBlocking()) {
            finishCommit();
        }
    }

    /** Returns true from the beginning of a commit until {@link #finishCommit}. */
    public boolean isCommitting() {
        return commitCycle.isPending();
    }

    /** Returns true if a commit of this engine has succeeded. */
    boolean hasCommitted() {
        return hasCommitted;
    }

    /** Finishes a pending commit if that is possible without waiting. */
    public void finishCommitIfComplete() {
        if (commitCycle.isComplete()) {
            finishCommit();
        }
    }

    /** Waits until the pending commit is durable. Returns at once if there is none. */
    public void finishCommit() {
        if (commitCycle.isPending()) {
            commitCycle.finish(taskExecutor.nowMs());
            repartitionPurge.committed(committing, taskExecutor.nowMs());
            changelogExpiry.committed(commitCycle.tasks(), taskExecutor.nowMs());
            inputOffsets.onCommitted(committing);
            committing.clear();
            hasCommitted = true;
        }
    }

    /** See {@link CommitCycle#awaitFinished}. */
    boolean awaitPendingCommit(long timeoutNs) throws InterruptedException {
        return commitCycle.awaitFinished(timeoutNs);
    }

    /** Returns the tasks that are running now. May be called by any thread. */
    public RunningTasks running() {
        return running;
    }

    /** Returns the partitions of a store that this engine has. */
    public List<RawStore> store(String name) {
        return running.store(name);
    }

    /** Returns {@link RunningTasks#droppedCounts}. May be called by any thread. */
    public Map<TaskId, Long> droppedCounts() {
        return running.droppedCounts();
    }

    /** Commits, and writes the changes that the stores hold on the heap to their backends. */
    public void writeStores() {
        writeStores(Long.MAX_VALUE);
    }

    /** Commits, and does one step of {@link StoreFlush#write}. Returns true if it was the last one. */
    boolean writeStores(long stepBytes) {
        commitIfNeeded();
        return storeFlush.write(commitCycle.tasks(), stepBytes, taskExecutor.nowMs());
    }

    /** Returns {@link StoreFlush#unflushedChanges}. May be called by any thread. */
    long unflushedChanges() {
        return storeFlush.unflushedChanges();
    }

    /** Makes the changes of the last {@link #writeStores} durable. May be called by any thread. */
    void flushStores() {
        storeFlush.flush(this::running);
    }

    /** Closes the engine. Uncommitted work is discarded. */
    @Override
    public void close() {
        commitCycle.abandon();
        transaction.abort();
        try {
            registry.close();
        } finally {
            transaction.close();
        }
    }
}
