package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.commit.CommitSchedule.Pressure;
import io.splashdam.streams.engine.commit.CommitSchedule.Step;
import io.splashdam.streams.engine.input.RecordDispatcher;
import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.LogContext;
import io.splashdam.streams.engine.metrics.ThreadMetrics;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does one iteration of a stream thread's work: punctuate, poll, process, commit. An iteration takes at most {@value
 * #MAX_WAIT_MS} ms if there is nothing to do, and otherwise about one {@link TimeSlice} and one record.
 *
 * <p>Owned by the stream thread. It is replaced together with its engine.
 */
final class PollLoop {
    static final long MAX_WAIT_MS = 100;

    private static final Logger log = LoggerFactory.getLogger(PollLoop.class);
    private static final long WARN_AFTER_MS = 1_000;

    private final ThreadTasks tasks;
    private final TaskEngine engine;
    private final RecordDispatcher dispatcher;
    private final TaskCommitter committer;
    private final RecordSource source;
    private final CommitSchedule schedule;
    private final InstantSource clock;
    private final ThreadMetrics metrics;
    private final BooleanSupplier knowsAllPartitions;
    private final BooleanSupplier hasMinimumCommit;

    /** True if records have been read that may be later than those of a new partition. */
    private boolean isAwaitingPlan;

    /** The partitions that the last poll has paused. */
    private Set<TopicPartition> full = Set.of();

    private boolean isPaused;
    private boolean isAwaitingCalls;
    private long awaitingSinceMs;
    private boolean hasWarned;

    /**
     * @param hasMinimumCommit returns true if the commits follow the rule of bounded runs
     *     (docs/internals/design/commits.md)
     */
    PollLoop(
            ThreadTasks tasks,
            CommitSchedule schedule,
            InstantSource clock,
            ThreadMetrics metrics,
            BooleanSupplier knowsAllPartitions,
            BooleanSupplier hasMinimumCommit) {
        this.hasMinimumCommit = hasMinimumCommit;
        this.knowsAllPartitions = knowsAllPartitions;
        this.tasks = tasks;
        this.engine = tasks.engine();
        this.dispatcher = engine.dispatcher();
        this.committer = engine.committer();
        this.source = tasks.source();
        this.schedule = schedule;
        this.clock = clock;
        this.metrics = metrics;
    }

    /**
     * @param isPausing returns true if what has been processed is committed, and nothing else is processed
     * @param maxWaitMs a further limit for the wait for records
     */
    void run(BooleanSupplier isPausing, long maxWaitMs) {
        isPaused = isPausing.getAsBoolean();
        dispatcher.setPaused(isPaused);
        metrics.begin();
        punctuate();
        LogContext.leaveTask();
        boolean hasRead = poll(maxWaitMs);
        if (tasks.needsOtherEngine()) {
            return;
        }
        if (committer.isCommitting()) {
            committer.finishCommitIfComplete();
            schedule.onAwaited(clock.millis());
        }
        // The poll may have waited for a record that was written after the pause.
        isPaused |= isPausing.getAsBoolean();
        isAwaitingPlan = (hasRead || isAwaitingPlan)
                && (!knowsAllPartitions.getAsBoolean() || tasks.isOutdated() || engine.isOutdated());
        int records = process();
        LogContext.leaveTask();
        boolean hasProgress = records > 0 || hasRead;
        CommitSchedule.Work work = work(records > 0 && hasPausedBacklog());
        schedule.onWorked(clock.millis(), hasProgress && work.hasQueued());
        schedule.onProcessed(
                records, hasMinimumCommit.getAsBoolean() && mayProcess() && (hasProgress || engine.hasNext()));
        commitIfDue(work, hasRead);
        LogContext.leaveTask();
    }

    /** A punctuator may start asynchronous calls, so it does not run while a commit waits for them. */
    private void punctuate() {
        if (isPaused || isAwaitingCalls) {
            dispatcher.setTime(clock.millis());
        } else if (engine.punctuate(clock.millis())) {
            metrics.punctuated();
        }
    }

    /**
     * Polls even if records are queued, because a member has to take part in rebalances. Returns true if it has read.
     */
    private boolean poll(long maxWaitMs) {
        full = dispatcher.prepareRead();
        source.pause(full);
        SourceBatch batch = source.poll(Math.min(maxWaitMs, waitMs()));
        boolean hasRead = batch != null;
        int records = 0;
        for (; batch != null; batch = source.hasFetched() || source.hasUndecoded() ? source.poll(0) : null) {
            records += batch.records().count();
            engine.add(batch);
            // A backlog fills all queues at once, so that the rest of the loop runs once for many batches.
            if (source.hasUndecoded() && !dispatcher.hasRoom(batch.partition())) {
                full = new HashSet<>(full);
                full.add(batch.partition());
                source.pause(full);
            }
        }
        metrics.polled(records);
        return hasRead;
    }

    private long waitMs() {
        if (mayFill()) {
            return 0;
        }
        if (mayProcess() && engine.hasNext()) {
            return isAwaitingPlan ? 1 : 0;
        }
        long commitMs =
                tasks.canCommit() && !isAwaitingCalls ? schedule.waitMs(clock.millis(), work(false)) : MAX_WAIT_MS;
        return Math.min(MAX_WAIT_MS, Math.min(commitMs, Math.min(engine.asyncDueInMs(), dispatcher.roundDueInMs())));
    }

    /** While the group is rebalancing, commits have to wait, so the thread stops at its limits. */
    private boolean mayProcess() {
        return !isPaused
                && !isAwaitingCalls
                && !engine.isFilling()
                && (tasks.canCommit() || committer.pressure() == Pressure.NONE);
    }

    private boolean mayFill() {
        return engine.isFilling() && !isPaused && tasks.canCommit() && !engine.hasPendingAsyncCalls();
    }

    /** Returns the number of records that have been processed. */
    private int process() {
        if (mayFill()) {
            engine.fill();
            return 0;
        }
        int records = mayProcess() && !isAwaitingPlan ? engine.processTimeSlice() : 0;
        if (records > 0) {
            metrics.processed(records);
        }
        return records;
    }

    private void commitIfDue(CommitSchedule.Work work, boolean hasRead) {
        Step step = tasks.canCommit() ? schedule.next(clock.millis(), work, hasRead) : Step.CONTINUE;
        awaitCalls(step != Step.CONTINUE && committer.hasBlockingCalls());
        if (step != Step.CONTINUE && !isAwaitingCalls) {
            committer.beginCommit(source::wakeup);
            if (step == Step.COMMIT) {
                committer.finishCommit();
            }
            schedule.onCommit(clock.millis());
            metrics.committed();
        }
    }

    /** While a commit waits for records that it cannot store, no others are processed. */
    private void awaitCalls(boolean isAwaiting) {
        awaitingSinceMs = isAwaitingCalls ? awaitingSinceMs : clock.millis();
        isAwaitingCalls = isAwaiting;
        if (isAwaiting && !hasWarned && clock.millis() - awaitingSinceMs >= WARN_AFTER_MS) {
            hasWarned = true;
            log.warn(
                    "Commits wait for the calls of mapAsync, because {}. Until that changes, keep the"
                            + " time of all attempts of a call below transaction.timeout.ms; see docs/guides/dsl/services.md#slow-calls",
                    committer.commitObstacle());
        }
    }

    /** Returns true if a queue that was full has room again, and its partition has further records. The thread has then not caught up. */
    private boolean hasPausedBacklog() {
        return full.stream().anyMatch(partition -> dispatcher.hasRoom(partition) && !source.isReadToEnd(partition));
    }

    private CommitSchedule.Work work(boolean hasPausedBacklog) {
        return new CommitSchedule.Work(
                engine.hasUncommitted(),
                committer.isCommitting(),
                engine.hasPendingAsyncCalls(),
                hasPausedBacklog || dispatcher.isBusy() || source.hasBacklog(),
                isPaused && engine.hasUncommitted() ? Pressure.COMMIT : committer.pressure());
    }
}
