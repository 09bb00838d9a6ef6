package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.commit.CommitCycle;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.commit.InputOffsets;
import io.splashdam.streams.engine.input.InputMemory;
import io.splashdam.streams.engine.input.WorkLimit;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.LogContext;
import io.splashdam.streams.engine.metrics.ThreadMetrics;
import io.splashdam.streams.engine.metrics.ThreadState;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.task.MisplacedKey;
import io.splashdam.streams.processor.TaskId;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the thread that runs an engine. It polls the source, processes records and commits.
 * After a failed commit it creates a new engine, which continues from the last successful commit.
 *
 * <p>All state belongs to this thread, except the volatile fields. The thread is never interrupted.
 */
public final class StreamThread {
    private static final Logger log = EscapingLogger.of(StreamThread.class);

    /** The changes that caches may hold until the first commit has shown how long their functions take. */
    private static final int FIRST_CACHED_CHANGES = 32;

    /** How long a closing thread waits for a rebalance, which can last until the session of another member expires. */
    private static final long MAX_CLOSING_REBALANCE_MS = 20_000;

    private static final long REPLACE_DELAY_NS = 100_000_000;

    /** The number of further delays of a thread that fails while it is held, for example in a stored call of {@code mapAsync}. */
    private static final int MAX_HELD_DELAYS = 50;

    /** The shortest pause or stall after which the inputs are checked, which takes several requests. */
    private static final long MIN_CHECKED_PAUSE_MS = 60_000;

    private final Supplier<ThreadTasks> taskFactory;
    private final CommitSchedule.Intervals commitIntervals;
    private final InstantSource clock;
    private final ThreadListener listener;
    private final AppMetrics appMetrics;

    /** Outlives the engines, because a flush that is too long for its transaction makes an engine fail. */
    private final WorkLimit cacheLimit;

    private final RestartPolicy restartPolicy;
    private final ThreadRequests requests;
    private final WaitingResultsCounter waitingResults;
    private final ThreadLatches latches;
    private final DropLog dropLog;
    private final Thread thread;

    private final BackgroundRequests background;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Replanning replanning = new Replanning();

    private ThreadTasks tasks;
    private ThreadMetrics metrics = ThreadMetrics.NONE;
    private Set<TaskId> countedTasks = Set.of();
    private boolean hasFailed;

    /** When the thread has last been ready to process records. */
    private long activeMs;

    /** True if the check after a pause has found work for a new engine. */
    private boolean needsComparison;

    private volatile TaskEngine engine;
    private volatile RecordSource source;
    private volatile boolean isRunningAllTasks;
    private volatile boolean isClosing;
    private volatile boolean isKeepingMembership;
    private volatile boolean isClosingAllInstances;
    private volatile boolean isPaused;
    private volatile boolean hasEnded;

    /** Creates the thread and its engine without starting the thread. */
    public StreamThread(
            String name,
            String applicationId,
            Supplier<ThreadTasks> taskFactory,
            CommitSchedule.Intervals commitIntervals,
            InstantSource clock,
            AppMetrics appMetrics,
            ThreadListener listener) {
        this.taskFactory = taskFactory;
        this.tasks = taskFactory.get();
        this.engine = tasks.engine();
        this.source = tasks.source();
        this.commitIntervals = commitIntervals;
        this.clock = clock;
        this.activeMs = clock.millis();
        this.appMetrics = appMetrics;
        this.cacheLimit = new WorkLimit(
                engine.committer().flushBudgetMs(commitIntervals.busyMs()), FIRST_CACHED_CHANGES, Integer.MAX_VALUE);
        this.listener = listener;
        this.restartPolicy = new RestartPolicy(name);
        this.requests = new ThreadRequests(clock);
        this.waitingResults = new WaitingResultsCounter(clock);
        this.latches = new ThreadLatches(requests, waitingResults, this::wakeup);
        this.dropLog = new DropLog(name, appMetrics.drops(), clock);
        this.thread =
                new Thread(LogContext.ofApplication(applicationId, () -> InputMemory.runWithShare(this::run)), name);
        this.background = new BackgroundRequests(name);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    private void run() {
        metrics = ThreadMetrics.of(appMetrics, name(), this::state);
        Throwable failure = runAndRecover();
        if (isClosingAllInstances) {
            requestShutdown();
        }
        hasEnded = true;
        replanning.end(engine);
        if (failure == null && !isRunningAllTasks) {
            // Releases callers that wait until the thread is running.
            listener.running();
        }
        try {
            background.close();
            failure = closeResources(failure);
            requests.rejectEndInput();
            dropLog.write(true);
            metrics.close();
            listener.ended(failure);
        } finally {
            ended.countDown();
        }
    }

    /** Returns the failure after which the thread does not continue, or null if it has been closed. */
    private @Nullable Throwable runAndRecover() {
        while (true) {
            try {
                if (hasFailed) {
                    restart();
                }
                while (!runUntilClosed()) {
                    restart();
                }
                return null;
            } catch (Exception | Error e) {
                if (isClosing || e instanceof ShutdownRequest || !awaitRecovery(e)) {
                    return e;
                }
                hasFailed = true;
            }
        }
    }

    /** Returns true when the thread may start again. The delay limits the CPU time that is lost if it fails again at once. */
    private boolean awaitRecovery(Throwable failure) {
        int heldDelays = listener.isHeld() ? MAX_HELD_DELAYS : 0;
        FailedRecord record = engine.skippable(failure);
        boolean isSupervised = listener.isSupervised(failure, record);
        if (!isSupervised) {
            if (!listener.shouldReplace(failure)) {
                return false;
            }
            log.error("{}: the thread failed; records since its last commit are processed again", name(), failure);
        }
        reportRebalancing();
        if (isSupervised && record != null && heldDelays == 0 && !listener.isHeld()) {
            // The record will be skipped, so this failure is not repeated.
            return true;
        }
        do {
            LockSupport.parkNanos(this, REPLACE_DELAY_NS);
        } while (heldDelays-- > 0 && listener.isHeld() && !isClosing);
        return true;
    }

    private boolean isPaused() {
        return isPaused || listener.isHeld();
    }

    /**
     * Runs until the thread is closed. Returns false if the work has to begin again at the last commit, because a
     * commit has failed or the source topics have changed.
     */
    private boolean runUntilClosed() {
        try {
            startEngine();
            loop();
            while (tasks.needsOtherEngine() && !isClosing) {
                replanning.begin(engine, isRunningAllTasks);
                reportRebalancing();
                tasks.replaceEngine();
                engine = tasks.engine();
                startEngine();
                loop();
            }
            // Other members may already own some tasks of an engine that has to be replaced.
            if (!tasks.needsOtherEngine()) {
                engine.finishOpenWork();
                engine.commitIfNeeded();
            }
            if (!isClosing) {
                log.info("{}: the inputs of the tasks have changed; they are created again", thread.getName());
                replanning.begin(engine, isRunningAllTasks);
                reportRebalancing();
                return false;
            }
            waitingResults.count(engine);
            engine.committer().tasks().forEach(task -> appMetrics.meter().keepWaitingResults(task.meter()));
            if (isKeepingMembership) {
                tasks.remain();
            } else {
                tasks.leave();
            }
            return true;
        } catch (MisplacedKey found) {
            log.info("{}: continuing from the last commit, because {}", thread.getName(), found.getMessage());
            listener.onMisplaced(found);
            return false;
        } catch (RuntimeException e) {
            boolean waitsForCluster = (tasks.waitsForCluster() || listener.waitsForCluster()) && !isClosing;
            if (!restartPolicy.allowsRestart(
                    e, waitsForCluster, engine.committer().hasCommitted(), clock.millis())) {
                throw e;
            }
            return false;
        }
    }

    private void startEngine() {
        engine.attach(source, cacheLimit, background);
        engine.punctuate(clock.millis());
        tasks.start();
    }

    /** Waits for a limited time while the tasks are created again for a new plan. May be called by any thread. */
    public void awaitReplanning() {
        if (!thread.equals(Thread.currentThread())) {
            replanning.await();
        }
    }

    private void reportRebalancing() {
        if (isRunningAllTasks) {
            isRunningAllTasks = false;
            listener.rebalancing();
        }
    }

    private void requestShutdown() {
        try {
            tasks.requestShutdown();
        } catch (RuntimeException e) {
            log.error("{}: the other instances could not be requested to stop", thread.getName(), e);
        }
    }

    private void restart() {
        engine.committer().tasks().forEach(task -> task.meter().onRestart());
        tasks.onFailure();
        Throwable failure = closeResources(null);
        if (failure != null) {
            log.warn("{}: not all resources could be closed", thread.getName(), failure);
        }
        tasks = taskFactory.get();
        engine = tasks.engine();
        source = tasks.source();
        needsComparison = false;
    }

    private void loop() {
        CommitSchedule schedule = new CommitSchedule(commitIntervals, clock.millis());
        requests.onNewEngine();
        PollLoop pollLoop =
                new PollLoop(tasks, schedule, clock, metrics, listener::knowsAllPartitions, this::hasMinimumCommit);
        while (!isClosing
                && !tasks.needsOtherEngine()
                && !((tasks.isOutdated() || engine.isOutdated() || needsComparison) && tasks.canCommit())) {
            startReadyTasks();
            if (tasks.needsOtherEngine()) {
                return;
            }
            countTasks();
            dropLog.write(false);
            waitingResults.countIfDue(engine);
            // An engine without tasks would pass every test of a request.
            if (!replanning.awaitsTasks(engine)) {
                requests.run(tasks, isRunningAllTasks, this::isPaused);
            }
            engine.forwardAsyncResults();
            if (tasks.isStandby()) {
                standBy();
            } else {
                boolean mayContinue = mayContinue();
                pollLoop.run(() -> !mayContinue || isPaused(), requests.maxWaitMs());
            }
        }
        finishRebalance(pollLoop);
    }

    /** Checks the inputs first if the thread has been paused, stalled or standing by for long. */
    private boolean mayContinue() {
        if (isPaused() || needsComparison) {
            return false;
        }
        long nowMs = clock.millis();
        if (nowMs - activeMs >= MIN_CHECKED_PAUSE_MS) {
            needsComparison = listener.checkAfterPause();
            nowMs = clock.millis();
        }
        activeMs = nowMs;
        return !needsComparison;
    }

    /** Each skipped record repeats the work since the last commit, so commits are not postponed after a failure. */
    private boolean hasMinimumCommit() {
        return !hasFailed && engine.dispatcher().isBounded();
    }

    /** A member cannot commit while it joins its group. Without a commit, the next run would repeat its outputs. */
    private void finishRebalance(PollLoop pollLoop) {
        long endMs = clock.millis() + MAX_CLOSING_REBALANCE_MS;
        while (!tasks.canCommit() && engine.committer().hasUncommittedOutputs() && clock.millis() < endMs) {
            startReadyTasks();
            pollLoop.run(() -> true, PollLoop.MAX_WAIT_MS);
        }
    }

    private void standBy() {
        if (isRunningAllTasks) {
            restartPolicy.onTakeover();
        }
        // The tasks get this time when they start.
        engine.punctuate(clock.millis());
        LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(PollLoop.MAX_WAIT_MS));
    }

    private void countTasks() {
        Set<TaskId> now = engine.running().ids();
        if (!now.equals(countedTasks)) {
            long kept = now.stream().filter(countedTasks::contains).count();
            metrics.tasks(now.size() - kept, countedTasks.size() - kept);
            countedTasks = now;
        }
    }

    private void startReadyTasks() {
        boolean isSettledNow = tasks.startReadyTasks() && (isPaused() || !engine.isFilling());
        if (isSettledNow != isRunningAllTasks) {
            isRunningAllTasks = isSettledNow;
            if (isSettledNow) {
                replanning.end(engine);
                listener.running();
            } else {
                listener.rebalancing();
            }
        }
    }

    /** Closes everything, even if closing one resource fails. Returns the first failure. */
    private @Nullable Throwable closeResources(@Nullable Throwable before) {
        Throwable failure = before;
        for (AutoCloseable each : List.<AutoCloseable>of(source, engine, tasks::close)) {
            try {
                each.close();
            } catch (Exception | Error e) {
                if (failure == null) {
                    failure = e;
                    // The same exception may be thrown by several resources.
                } else if (e != failure) {
                    failure.addSuppressed(e);
                }
            }
        }
        return failure;
    }

    /** Returns {@link RunningTasks#store(String, int)}. May be called by any thread. */
    public @Nullable RawStore store(String name, int partition) {
        return engine.running().store(name, partition);
    }

    /** Returns {@link TaskEngine#inputOffsets}. May be called by any thread. */
    public InputOffsets inputOffsets() {
        return engine.inputOffsets();
    }

    /** See {@link CommitCycle#awaitFinished}. May be called by any thread. */
    public boolean awaitPendingCommit(long timeoutNs) throws InterruptedException {
        return engine.committer().awaitPendingCommit(timeoutNs);
    }

    /** Returns the latches with which other threads wait for this one. */
    public ThreadLatches latches() {
        return latches;
    }

    /** Returns true if this thread runs the task. May be called by any thread. */
    public boolean runs(TaskId task) {
        return engine.running().ids().contains(task);
    }

    /** Returns {@link TaskEngine#unflushedChanges}. May be called by any thread. */
    public long unflushedChanges() {
        return engine.unflushedChanges();
    }

    /**
     * Requests to make the changes durable that the stores hold in memory. Called by a
     * housekeeping thread, after {@link ThreadListener#running}.
     *
     * @param flusher waits for the disk, after this thread has written the changes
     */
    public void flushStores(Executor flusher) {
        requests.flushStores(flusher);
        wakeup();
    }

    /** Requests {@link InputEnd#endInput}. Only one request may be pending. May be called by any thread. */
    public CompletableFuture<Boolean> endInput(Predicate<TaskEngine> step) {
        CompletableFuture<Boolean> done = requests.endInput(step);
        wakeup();
        if (hasEnded) {
            requests.rejectEndInput();
        }
        return done;
    }

    /**
     * Pauses processing after a commit, or resumes it. Queries are answered while the thread is paused. May be called
     * by any thread.
     */
    public void pause(boolean isPausing) {
        isPaused = isPausing;
        wakeup();
    }

    /** Returns the name of the thread. */
    public String name() {
        return thread.getName();
    }

    /** Returns {@link TaskEngine#idlingSinceMs}. May be called by any thread. */
    public Map<TaskId, Long> idlingSinceMs() {
        return engine.idlingSinceMs();
    }

    /** Returns the ids of the tasks that this thread runs. May be called by any thread. */
    public Set<TaskId> taskIds() {
        return engine.running().ids();
    }

    /** Returns the state of the thread. May be called by any thread. */
    public ThreadState state() {
        if (hasEnded) {
            return ThreadState.DEAD;
        }
        if (isClosing) {
            return ThreadState.PENDING_SHUTDOWN;
        }
        if (isRunningAllTasks) {
            return ThreadState.RUNNING;
        }
        return taskIds().isEmpty() ? ThreadState.STARTING : ThreadState.PARTITIONS_ASSIGNED;
    }

    /** Returns true if the thread has ended. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /**
     * Stops the thread like {@link #close}, but the thread does not leave the group, so that its tasks are kept for an
     * instance with the same id. May be called by any thread.
     */
    public void closeWithoutLeaving() {
        isKeepingMembership = true;
        close();
    }

    /**
     * Stops the thread like {@link #closeWithoutLeaving}. Before it ends, it requests all members of its group to
     * stop. May be called by any thread.
     */
    public void closeAllInstances() {
        isClosingAllInstances = true;
        closeWithoutLeaving();
    }

    /** Requests the thread to commit and end. May be called by any thread. */
    public void close() {
        isClosing = true;
        wakeup();
    }

    private void wakeup() {
        source.wakeup();
        LockSupport.unpark(thread);
    }

    /** Returns true if the thread has ended within the timeout. The thread itself gets false at once. */
    public boolean awaitEnd(long timeoutMs) throws InterruptedException {
        return !thread.equals(Thread.currentThread()) && ended.await(timeoutMs, TimeUnit.MILLISECONDS);
    }
}
