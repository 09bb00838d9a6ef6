package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.failure.Printable;
import io.splashdam.broker.storage.UnavailableException;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.MDC;

/**
 * Runs a connector in a thread of its own, and retries after temporary failures.
 *
 * <pre>
 *   STARTING ─► RUNNING ─ end of the source ─► EXHAUSTED
 *      ▲  ▲       │ └─ temporary failure ─► RETRYING ─ timeout ─► FAILED
 *      │  └───────┼───────── delay ────────────┘                    │
 *      │      pause/resume ◄─► PAUSED                               │
 *      └───────────────────────── restart ──────────────────────────┘        close: STOPPED
 * </pre>
 *
 * In a service, a failure leads to {@code PAUSED} instead of {@code FAILED}, and retries have no timeout; see {@link ConnectorSupervisor}.
 *
 * <p>Only this thread uses the source or sink. Other threads set the target state and wake it up. The thread is never
 * interrupted, because an interrupt would close the file channels of an embedded log.
 */
public abstract class ConnectorTask implements Runnable {
    private static final Logger log = EscapingLogger.of(ConnectorTask.class);
    private static final long FOREVER_MS = 3_600_000;
    private static final long ELECTION_CHECK_MS = 100;

    /** A connector with nothing to commit has recovered when it has worked for this time beyond its commit interval. */
    private static final long RECOVERY_MS = 30_000;

    /** A source announces this in its election, so that the pipelines of other processes can continue their start. */
    private static final String SNAPSHOT_FINISHED = "loaded";

    /** What the user wants the connector to do. */
    private enum TargetState {
        RUN,
        PAUSE,
        STOP
    }

    public final String name;
    final ConnectSettings settings;
    final InstantSource clock;
    final LongAdder records = new LongAdder();
    final LongAdder rejected = new LongAdder();
    private final LongAdder retries = new LongAdder();
    private final LongAdder missed = new LongAdder();
    private final Map<String, Long> missedTo = new HashMap<>();
    private final Backoff backoff;
    private final Thread thread;
    private volatile TargetState targetState = TargetState.RUN;
    private volatile boolean isRestartRequested;
    private volatile boolean isPausedByFailure;
    private volatile boolean isHeld;
    private volatile boolean hasTriedToOpen;
    private volatile boolean isSnapshotFinished;
    private final LongAdder idlePolls = new LongAdder();
    private volatile ConnectorState state = ConnectorState.STARTING;
    private volatile @Nullable String error;
    private Runnable onChange = () -> {};
    private ConnectorFailures failures = new ConnectorFailures();
    private boolean isOpen;
    private long openedMs;
    private volatile @Nullable Election election;

    /** A failure that only counts if the election confirms that no other node has taken over. */
    private @Nullable IOException unconfirmedFailure;

    ConnectorTask(String name, ConnectSettings settings, InstantSource clock, RandomGenerator random) {
        this.name = name;
        this.settings = settings;
        this.clock = clock;
        this.backoff = new Backoff(settings.retryTimeoutMs(), settings.retryMaxDelayMs(), random);
        this.thread = new Thread(this, "connector-" + name);
        thread.setDaemon(true);
    }

    /** Holds what differs between the reports of sources and sinks. */
    record Ends(String system, List<String> topics, String group, String position) {}

    abstract boolean isSource();

    /** Called by any thread. */
    abstract Ends ends();

    /** Returns {@link ConnectorStatus#rowConflict}. Called by any thread. */
    @Nullable
    String rowConflict() {
        return null;
    }

    /** Joins the election of the node that runs this connector. Returns null if the log has no elections. */
    abstract @Nullable Election joinElection();

    /** Shows that this connector runs, if there is no election. Returns the action that ends this. */
    abstract Runnable showPresence();

    /** Opens the external system and the log at the last committed offsets. */
    abstract void open() throws IOException;

    /** Copies the next records. Returns false if there was nothing to do. */
    abstract boolean work() throws IOException;

    /** Called by any thread. */
    boolean hasCopiedExistingInput() {
        return true;
    }

    /** Returns false while a source copies a backlog, such as that of an outage. Called by any thread. */
    boolean isCurrent() {
        return true;
    }

    /** Returns true if the source has ended and all its records are committed. */
    abstract boolean isExhausted();

    /** Closes everything and discards what is not committed. Also called when {@link #open} has failed halfway. */
    abstract void release() throws IOException;

    /** Makes a {@link #work} that is waiting return. Called by any thread. */
    void wakeUp() {}

    /** Called after a commit or a quiet time. Resets the backoff and the last error. */
    final void onCommitted() {
        backoff.onSuccess();
        error = null;
    }

    /** Implements {@link SourceOutput#missed}, also for sinks. After a retry, a connector finds the same range again. */
    public final void missed(String partition, long fromOffset, long toOffset) {
        if (fromOffset < toOffset && !Objects.equals(missedTo.put(partition, toOffset), toOffset)) {
            failures.onMissed(name);
            missed.add(toOffset - fromOffset);
            log.warn(
                    "Connector {}: the offsets {} to {} of {} were deleted before they could be copied",
                    name,
                    fromOffset,
                    toOffset - 1,
                    partition);
        }
    }

    final void createDeadLetterTopic(LogClient logClient) {
        String deadLetterTopic = settings.deadLetterTopic();
        if (deadLetterTopic != null) {
            var _ = logClient.createTopicIfAbsent(
                    deadLetterTopic,
                    1,
                    LogClient.forEventTimes(settings.deadLetterTopicConfig()),
                    settings.deadLetterTopicConfig());
        }
    }

    final ConnectorSupervisor supervisor() {
        return failures.supervisor();
    }

    /** Returns something that exists only while the connector is open. */
    final <T> T open(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("Expected " + name + " to be open, but it is not");
        }
        return part;
    }

    final boolean shouldRun() {
        return targetState == TargetState.RUN && !isRestartRequested;
    }

    // ---------------------------------------------------------------- any thread

    public final void start(ConnectorFailures failures, Runnable onChange) {
        this.failures = failures;
        this.onChange = onChange;
        thread.start();
    }

    /** A connector that is held is opened, but copies nothing. */
    final void setHeld(boolean isOn) {
        isHeld = isOn;
        LockSupport.unpark(thread);
    }

    /** Ends the pause after a {@link #work} that had nothing to do. */
    final void unpark() {
        LockSupport.unpark(thread);
    }

    /** Returns true if the connector has been opened, stands by, or retries after a temporary failure. */
    final boolean hasTriedToOpen() {
        return hasTriedToOpen;
    }

    /** Records that no pipeline has to wait for this source any longer, in this process or another. */
    final void setSnapshotFinished() {
        isSnapshotFinished = true;
        Election joined = election;
        if (joined != null) {
            joined.announce(SNAPSHOT_FINISHED);
        }
    }

    final boolean isSnapshotFinished() {
        Election joined = election;
        return isSnapshotFinished || (joined != null && SNAPSHOT_FINISHED.equals(joined.confirmedAnnouncement()));
    }

    final ConnectorState state() {
        return state;
    }

    /** Returns how often {@link #work} has had nothing to do. */
    final long idlePolls() {
        return idlePolls.sum();
    }

    public final void pause() {
        setTargetState(TargetState.PAUSE);
    }

    public final void resume() {
        if (isPausedByFailure) {
            isRestartRequested = true;
        }
        setTargetState(TargetState.RUN);
    }

    public final void restart() {
        isRestartRequested = true;
        setTargetState(TargetState.RUN);
    }

    public final void stop() {
        setTargetState(TargetState.STOP);
    }

    private void setTargetState(TargetState wanted) {
        if (targetState != TargetState.STOP) {
            targetState = wanted;
        }
        wakeUp();
        LockSupport.unpark(thread);
    }

    /** Waits until the thread has ended. Returns false if the timeout expires first. */
    public final boolean join(long timeoutMs) throws InterruptedException {
        if (thread.getState() == Thread.State.NEW) {
            return true;
        }
        thread.join(timeoutMs);
        return !thread.isAlive();
    }

    public final ConnectorStatus status() {
        return new ConnectorStatus(
                name,
                isSource(),
                state,
                records.sum(),
                rejected.sum(),
                retries.sum(),
                missed.sum(),
                rowConflict(),
                error);
    }

    // ---------------------------------------------------------------- the thread

    @Override
    public final void run() {
        MDC.put("splashdam.connector", name);
        enterElection();
        Runnable endPresence = election == null ? showPresence() : () -> {};
        while (targetState != TargetState.STOP) {
            if (isRestartRequested) {
                isRestartRequested = false;
                isPausedByFailure = false;
                supervisor().onRestarted(name);
                unconfirmedFailure = null;
                if (election == null) {
                    enterElection();
                }
                releaseIfOpen();
                backoff.onSuccess();
                error = null;
                moveTo(ConnectorState.STARTING);
            }
            if (targetState == TargetState.PAUSE && state != ConnectorState.FAILED) {
                releaseIfOpen();
                moveTo(ConnectorState.PAUSED);
                park(FOREVER_MS);
            } else if (state == ConnectorState.FAILED || state == ConnectorState.EXHAUSTED) {
                park(FOREVER_MS);
            } else {
                runOnce();
            }
        }
        releaseIfOpen();
        leaveElection();
        endPresence.run();
        moveTo(ConnectorState.STOPPED);
    }

    private void moveTo(ConnectorState next) {
        if (state != next) {
            state = next;
            onChange.run();
        }
    }

    private void enterElection() {
        election = joinElection();
        if (isSnapshotFinished) {
            setSnapshotFinished();
        }
    }

    private void leaveElection() {
        if (election != null) {
            election.close();
            election = null;
        }
    }

    private void runOnce() {
        try {
            if (!isElected()) {
                park(ELECTION_CHECK_MS);
                return;
            }
            if (unconfirmedFailure != null) {
                fail(unconfirmedFailure);
                return;
            }
            if (!isOpen) {
                // Set before the call, so that everything is released if it fails halfway.
                isOpen = true;
                open();
                openedMs = clock.millis();
                hasTriedToOpen = true;
                moveTo(ConnectorState.RUNNING);
            }
            if (isHeld) {
                park(ELECTION_CHECK_MS);
            } else if (isExhausted()) {
                releaseIfOpen();
                // Other instances learn that the source has ended by taking it over.
                leaveElection();
                moveTo(ConnectorState.EXHAUSTED);
            } else if (!work() && shouldRun() && !isExhausted()) {
                idlePolls.add(hasCopiedExistingInput() ? 1 : 0);
                park(settings.pollIntervalMs());
            }
            if (error != null && clock.millis() - openedMs - RECOVERY_MS > settings.commitIntervalMs()) {
                onCommitted();
            }
        } catch (RetriableFailure | UnavailableException | CommitFailure e) {
            retry(e);
        } catch (IOException | RuntimeException | Error e) {
            // Errors are caught too: otherwise the thread would end without a report.
            onUnexpected(e);
        }
    }

    private void onUnexpected(Throwable failure) {
        if (election != null && failure instanceof LogAccessFailure access && LogAccessFailure.isTimeout(access)) {
            retry(access);
        } else if (election != null && failure instanceof IOException external) {
            // A database refuses the writes of a node that has been replaced without noticing it.
            election.verify();
            releaseIfOpen();
            unconfirmedFailure = external;
            error = messageOf(external);
            moveTo(ConnectorState.RETRYING);
        } else {
            fail(failure);
        }
    }

    /** Returns whether the connector may work. Closes it if another node has taken over. */
    private boolean isElected() {
        Election.Role role = election == null ? Election.Role.ACTIVE : election.role();
        if (role == Election.Role.STANDBY) {
            releaseIfOpen();
            backoff.onSuccess();
            error = null;
            unconfirmedFailure = null;
            hasTriedToOpen = true;
            moveTo(ConnectorState.STANDBY);
        }
        return role == Election.Role.ACTIVE;
    }

    private void retry(Exception failure) {
        if (election != null) {
            election.verify();
        }
        releaseIfOpen();
        long notBeforeMs = failure instanceof RetriableFailure retriable ? retriable.retryAfterMs() : 0;
        long timeoutMs = supervisor().isService() ? -1 : settings.retryTimeoutMs();
        backoff.setTimeoutMs(timeoutMs);
        long delayMs = backoff.onFailure(clock.millis(), notBeforeMs);
        if (delayMs == Backoff.GIVE_UP) {
            fail(failure);
            return;
        }
        String earlier = error;
        error = errorOf(failure);
        moveTo(ConnectorState.RETRYING);
        retries.increment();
        hasTriedToOpen = true;
        if (!Objects.equals(error, earlier)) {
            String limit = timeoutMs < 0 ? "without a limit" : "for up to " + timeoutMs + " ms";
            log.warn("Connector {} retries {}: {}", name, limit, error);
        }
        long untilMs = clock.millis() + delayMs;
        while (shouldRun() && clock.millis() < untilMs) {
            park(untilMs - clock.millis());
        }
    }

    private void fail(Throwable failure) {
        releaseIfOpen();
        // The cause may be local, so another node gets its turn.
        leaveElection();
        error = errorOf(failure);
        if (supervisor().pausesOnFailure(name) && !needsNewProcess(failure)) {
            isPausedByFailure = true;
            hasTriedToOpen = true;
            pause();
            moveTo(ConnectorState.PAUSED);
            supervisor().onPaused(name, error, failure, failure instanceof BadRecordException bad ? bad.record : null);
        } else {
            failures.add(name, error, failure);
            moveTo(ConnectorState.FAILED);
        }
    }

    private static boolean needsNewProcess(Throwable failure) {
        return failure instanceof LogAccessFailure
                || failure instanceof PipelineException
                || failure instanceof OutOfMemoryError;
    }

    /** Returns the text for the status and the stored cause. Only a refusal of the pipeline has lines of its own. */
    private static String errorOf(Throwable failure) {
        return failure instanceof PipelineException ? messageOf(failure) : Printable.line(messageOf(failure));
    }

    private static String messageOf(Throwable failure) {
        if (failure instanceof FileSystemException) {
            return FailureText.of(failure) + "; check the path, its permissions and the free space";
        }
        // The message of an error, such as NoClassDefFoundError, does not say what has happened.
        if (failure instanceof Error) {
            return failure.toString();
        }
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
    }

    private void releaseIfOpen() {
        if (isOpen) {
            isOpen = false;
            try {
                release();
            } catch (IOException | RuntimeException e) {
                log.warn("Closing connector {} failed: {}", name, messageOf(e));
            }
        }
    }

    private void park(long ms) {
        if (ms > 0) {
            LockSupport.parkNanos(this, ms * 1_000_000);
        }
    }
}
