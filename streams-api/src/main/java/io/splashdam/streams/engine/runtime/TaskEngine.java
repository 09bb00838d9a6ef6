package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.commit.InputOffsets;
import io.splashdam.streams.engine.commit.OffsetRenewal;
import io.splashdam.streams.engine.input.RecordDispatcher;
import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.input.WorkLimit;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.restore.HeapStores;
import io.splashdam.streams.engine.restore.RestoredTask;
import io.splashdam.streams.engine.restore.StartOffsets;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.restore.TaskStores;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of the sub-topologies that commit together. The engine has no thread and no clock of its own: its
 * methods are called by a {@link StreamThread}, which passes the current time.
 *
 * <p>Owned by one thread. After any exception the engine must be closed. Uncommitted work is then lost; committed work
 * is not affected.
 */
public final class TaskEngine implements AutoCloseable {
    private final ProcessorTopology topology;
    private final EngineConfig config;
    private final LogClient logClient;
    private final OutputTransaction transaction;
    private final StoreOpener stores;
    private final StartOffsets startOffsets;
    private final OffsetRenewal renewal;

    private final TaskRegistry registry;
    private final TaskExecutor taskExecutor;
    private final TaskCommitter committer;
    private final StoreFlush storeFlush;
    private final GroupRestore groupRestore;
    private final StoreFiller filler;
    private final OpenWork openWork;
    private final InputEnd inputEnd;
    private final BypassWatch bypassWatch;
    private volatile RunningTasks running = RunningTasks.of(List.of());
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
        this.topology = topology;
        this.config = config;
        this.logClient = logClient;
        this.transaction = transaction;
        this.stores = stores;
        this.startOffsets = new StartOffsets(topology, taskPlan, config, logClient);
        this.registry = new TaskRegistry(topology, taskPlan, config, logClient, transaction, stores);
        this.renewal = new OffsetRenewal(logClient, transaction.offsetRenewalMs());
        this.taskExecutor = new TaskExecutor(topology, config, logClient, registry, renewal);
        this.storeFlush = new StoreFlush(stores);
        this.committer = new TaskCommitter(
                topology,
                config,
                logClient,
                transaction,
                stores,
                registry,
                taskExecutor,
                storeFlush,
                startOffsets.known());
        this.filler = new StoreFiller(stores.fills(), logClient, registry, taskExecutor, committer);
        this.openWork = new OpenWork(registry, taskExecutor, committer);
        this.inputEnd = new InputEnd(registry, taskExecutor, committer, openWork);
        this.bypassWatch = new BypassWatch(logClient, registry::bypassedOffsets);
        this.groupRestore = new GroupRestore(
                taskPlan,
                new TaskStores(topology, taskPlan, config, logClient, stores),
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
        boolean isReset = committer.resume(committed);
        startOffsets.checkCommitted(registry.inputs(), committed, registry.tasks());
        Map<TopicPartition, Long> start = startOffsets.of(registry.inputs(), committed, taskExecutor.nowMs());
        committer.offsets().onStarted(start, committed, isReset ? start : startOffsets.chosenByTime(start, committed));
        registry.downstreamTimes().start(start);
        registry.onReading(start, committed);
        taskExecutor.restoreCalls();
        return start;
    }

    /** See {@link OpenWork#finish}. */
    void finishOpenWork() {
        openWork.finish();
    }

    /** Starts without tasks. Tasks are later {@linkplain #add added} and {@linkplain #remove removed}. */
    public void open() {
        stores.awaitGlobalStores();
        transaction.open();
    }

    /** Adds a restored task and starts it. The engine closes its stores, also after a failure. */
    public void add(SubTopology subTopology, RestoredTask restored) {
        try {
            committer.finishCommit();
            registry.build(subTopology, restored.id().partition(), restored.stores(), taskExecutor.nowMs());
        } finally {
            closeUnlessBuilt(restored);
        }
        resume(restored.offsets(), restored.committed());
        storeFlush.onChanged(restored.replayed());
        runByIds();
        taskExecutor.restoreCalls();
    }

    /**
     * Starts all tasks of a plan that bypasses its repartition topics. They cannot be removed. The engine closes their stores, also
     * after a failure.
     */
    public void addAll(List<RestoredTask> restored) {
        Map<TaskId, RestoredTask> byId = new HashMap<>();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, Long> committed = new HashMap<>();
        for (RestoredTask task : restored) {
            byId.put(task.id(), task);
            offsets.putAll(task.offsets());
            committed.putAll(task.committed());
            storeFlush.onChanged(task.replayed());
        }
        try {
            run(groupRestore.build(byId, taskExecutor.nowMs()));
        } finally {
            restored.forEach(this::closeUnlessBuilt);
        }
        resume(offsets, committed);
    }

    private void closeUnlessBuilt(RestoredTask restored) {
        if (restored.stores() instanceof StateStores opened && !registry.has(restored.id())) {
            opened.close();
        }
    }

    private void resume(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> committed) {
        committed.forEach(registry::onStarted);
        boolean isReset = committer.resume(committed);
        committer.offsets().onAdded(offsets, isReset ? offsets : startOffsets.chosenByTime(offsets, committed));
        registry.onReading(offsets, committed);
    }

    /** Closes and removes a task. It must not have uncommitted work. */
    public void remove(TaskId id) {
        committer.finishCommit();
        Task task = registry.task(id);
        StateStores opened = task.stores();
        committer.onRemoved(registry.remove(task));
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
        taskExecutor.setTaskOrder(committer.tasks());
    }

    private void runByIds() {
        run(registry.tasks().stream().sorted(Comparator.comparing(Task::id)).toList());
    }

    private void run(List<Task> upstreamFirst) {
        // In Kafka Streams and its test driver, a start alone commits nothing.
        if (!registry.order().equals(OrderPlan.ARRIVAL) || !(Profile.isKafkaStreams() || stores.isTemporary())) {
            renewal.onPartitionsChanged();
        }
        taskExecutor.setTaskOrder(upstreamFirst);
        committer.setTasks(upstreamFirst);
        filler.onTasksChanged();
        running = RunningTasks.of(upstreamFirst);
    }

    /** Returns the record that a user could skip to avoid a failure, or null. There is none if this engine should have skipped it. */
    @Nullable
    FailedRecord skippable(Throwable failure) {
        FailedRecord record = failure instanceof ProcessingFailure processing ? processing.skippable() : null;
        return record == null || config.skips().deadLetterTopic(record) != null ? null : record;
    }

    /** Returns true if {@link #fill} has to be called instead of {@link #processTimeSlice}. */
    boolean isFilling() {
        return taskExecutor.isFilling();
    }

    /** See {@link StoreFiller#fill}. */
    void fill() {
        try {
            filler.fill();
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, topology, "While filling a new store");
        }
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
        return committer.inputOffsets();
    }

    /** Adds a copy of a batch to the queue of its partition. */
    public void add(SourceBatch batch) {
        inputOffsets().onRead(batch);
        dispatcher().add(batch);
    }

    /** Returns true if records have been added and not processed. */
    public boolean hasQueued() {
        return dispatcher().hasQueued();
    }

    /** Returns true if all that has been read is processed and committed. */
    public boolean isAtRest() {
        return !hasUncommitted() && !committer.isCommitting() && !hasQueued() && !isFilling();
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
                // The records wait for asynchronous calls.
                registry.timeSlice()
                        .await(registry.timeSlice().nowMs() + Math.min(asyncDueInMs(), TimeSlice.DURATION_MS));
                forwardAsyncResults();
            }
        }
    }

    /** Returns the steps that end the input of the tasks. */
    public InputEnd inputEnd() {
        return inputEnd;
    }

    /** Commits if there is something to commit, and waits for a pending commit otherwise. */
    public void commitIfNeeded() {
        committer.commitIfNeeded();
    }

    /**
     * Connects the engine to its thread. Must be called before the first task is created.
     *
     * @param source reports whether a partition has been read to its end, and is woken up when there are results of
     *     asynchronous calls
     * @param cacheLimit limits the changes that caches hold until a commit
     * @param background runs the requests of {@code WriterProgress} and {@link Replays}
     */
    void attach(RecordSource source, WorkLimit cacheLimit, Executor background) {
        taskExecutor.attach(source, cacheLimit, background);
        if (registry.isBypassing()) {
            bypassWatch.attach(background);
        }
        source.setOutOfRangePolicy(startOffsets.outOfRange(taskExecutor::nowMs, () -> isOutdated = true));
    }

    /**
     * Returns true if a new engine has to continue after a commit, because a source topic has been created again, or a bypassed
     * topic has grown.
     */
    boolean isOutdated() {
        return isOutdated;
    }

    /**
     * Sets the wall-clock time and runs the punctuations that are due. The time does not change between two calls. Must
     * also be called before {@link #start}.
     *
     * @return true if a punctuator was called
     * @throws ProcessingFailure if the user's code throws an exception
     */
    public boolean punctuate(long nowMs) {
        isOutdated |= bypassWatch.poll(nowMs);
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

    /** Returns true while asynchronous calls are pending. */
    public boolean hasPendingAsyncCalls() {
        return !taskExecutor.deferred().isEmpty();
    }

    /** Returns the time in milliseconds after which {@link #forwardAsyncResults} must be called at the latest. */
    public long asyncDueInMs() {
        return taskExecutor.deferred().dueInMs();
    }

    /** Returns the dispatcher, which also decides what the thread has to read. */
    RecordDispatcher dispatcher() {
        return registry.dispatcher();
    }

    /** See {@link TaskExecutor#checkReplays}. */
    BooleanSupplier checkReplays() {
        return taskExecutor.checkReplays();
    }

    /** Returns true if there is something to commit. */
    public boolean hasUncommitted() {
        return committer.hasUncommitted();
    }

    /**
     * Commits everything and waits until the commit is durable.
     *
     * @throws ProcessingFailure if the user's code throws an exception while changes of tables are forwarded
     */
    public void commit() {
        committer.commit();
    }

    /** Advances to the times that other tasks have committed, and commits the results. Only for a test driver. */
    public void followWriters() {
        registry.dispatcher().readWriters();
        commit();
    }

    /** Returns the committer, for callers that continue to process records while a commit is pending. */
    public TaskCommitter committer() {
        return committer;
    }

    HeapStores heap() {
        return stores.heap();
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
        return storeFlush.write(committer.tasks(), stepBytes, taskExecutor.nowMs());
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
        committer.abort();
        try (filler) {
            registry.close();
        } finally {
            transaction.close();
        }
    }
}
