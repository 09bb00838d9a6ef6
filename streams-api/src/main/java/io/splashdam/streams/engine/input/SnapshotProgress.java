package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.SnapshotLog;
import io.splashdam.streams.engine.log.SnapshotState;
import io.splashdam.streams.engine.source.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when the snapshots end for which the inputs of a thread wait (docs/internals/design/time.md). Only the log
 * ends a snapshot, and no timer does.
 *
 * <p>Owned by the stream thread, which never waits for the log. One read at a time runs on another thread, and owns
 * {@link #logs} and {@link #hasWarned}.
 */
final class SnapshotProgress {
    private static final Logger log = LoggerFactory.getLogger(SnapshotProgress.class);

    // Each read can require a new consumer. The pause is a quarter of the wait so far, within these bounds.
    private static final long MIN_PAUSE_MS = 20;
    private static final long MAX_PAUSE_MS = 1_000;

    /** Only the time since its last progress makes the pause for a snapshot longer than this, so that its end is soon noticed. */
    private static final long ACTIVE_PAUSE_MS = 100;

    /** Any producer can invent the names of sources. Forgetting one only causes another read. */
    static final int MAX_SOURCES = 1_024;

    private final LogClient logClient;
    private final Map<String, SnapshotLog> logs = new HashMap<>();

    /** The greatest number of each source up to which no snapshot has to be awaited. */
    private final Map<Snapshot.Origin, Long> endedNumbers = new HashMap<>();

    private final Map<Snapshot, Wait> waits = new HashMap<>();
    private Executor executor = Runnable::run;
    private Runnable wakeup = () -> {};
    private @Nullable CompletableFuture<Map<Snapshot, SnapshotState>> reading;
    private long readMs;
    private boolean hasAdvanced;
    private boolean hasWarned;

    private record Wait(SnapshotState state, long sinceMs, long progressMs) {}

    /** Says since when a snapshot has been open without progress. */
    record Stall(Snapshot.Origin origin, long sinceMs) {}

    SnapshotProgress(LogClient logClient) {
        this.logClient = logClient;
    }

    void attach(Executor reader, Runnable onResult) {
        executor = reader;
        wakeup = onResult;
    }

    /** Returns the number of the latest snapshot of a source that is known to have ended, or 0. */
    long endedNumber(Snapshot.Origin origin) {
        return endedNumbers.getOrDefault(origin, 0L);
    }

    /** Returns the one of some snapshots that has made no progress for the longest time, or null if none is known to be open. */
    @Nullable
    Stall longestStall(Set<Snapshot> snapshots) {
        Stall longest = null;
        for (Snapshot snapshot : snapshots) {
            Wait wait = waits.get(snapshot);
            if (wait != null && wait.state.isOpen() && (longest == null || wait.progressMs < longest.sinceMs)) {
                longest = new Stall(snapshot.origin(), wait.progressMs);
            }
        }
        return longest;
    }

    /** Takes the result of the last read, and begins another one if it is due. Returns true if a snapshot has made progress. */
    boolean poll(Set<Snapshot> awaited, long nowMs) {
        hasAdvanced = false;
        waits.keySet().retainAll(awaited);
        if (reading != null && reading.isDone()) {
            finish(reading, nowMs);
            reading = null;
            readMs = nowMs;
        }
        for (Snapshot snapshot : awaited) {
            if (snapshot.number() > endedNumber(snapshot.origin())) {
                waits.computeIfAbsent(snapshot, any -> new Wait(SnapshotState.NONE, nowMs, nowMs));
            }
        }
        waits.keySet().removeIf(snapshot -> snapshot.number() <= endedNumber(snapshot.origin()));
        if (reading == null && waits.values().stream().anyMatch(wait -> isDue(wait, nowMs))) {
            Set<Snapshot> asked = Set.copyOf(waits.keySet());
            reading = CompletableFuture.supplyAsync(() -> read(asked), executor);
            var _ = reading.whenComplete((result, failure) -> wakeup.run());
        }
        return hasAdvanced;
    }

    private void finish(CompletableFuture<Map<Snapshot, SnapshotState>> done, long nowMs) {
        try {
            done.join().forEach((snapshot, state) -> onState(snapshot, state, nowMs));
        } catch (CompletionException e) {
            log.debug("The progress of snapshots cannot be read: {}", e.getMessage());
        }
    }

    private void onState(Snapshot snapshot, SnapshotState state, long nowMs) {
        setEnded(snapshot.origin(), state.isOpen() ? state.number() - 1 : state.number());
        Wait wait = waits.get(snapshot);
        if (wait != null && !wait.state.equals(state)) {
            waits.put(snapshot, new Wait(state, wait.sinceMs, nowMs));
            hasAdvanced = true;
        }
    }

    private void setEnded(Snapshot.Origin origin, long number) {
        if (endedNumbers.size() > MAX_SOURCES) {
            endedNumbers.clear();
        }
        endedNumbers.merge(origin, number, Math::max);
    }

    private boolean isDue(Wait wait, long nowMs) {
        long maxMs = Math.max(ACTIVE_PAUSE_MS, Math.min(MAX_PAUSE_MS, (nowMs - wait.progressMs) / 4));
        long pauseMs = Math.max(MIN_PAUSE_MS, Math.min(maxMs, (nowMs - wait.sinceMs) / 4));
        return Math.abs(nowMs - readMs) >= pauseMs;
    }

    private Map<Snapshot, SnapshotState> read(Set<Snapshot> asked) {
        if (logs.size() > MAX_SOURCES) {
            logs.clear();
        }
        Map<Snapshot, SnapshotState> states = new HashMap<>();
        asked.forEach(snapshot -> states.put(snapshot, read(snapshot)));
        return states;
    }

    /** An application that has no permission for the topic of the offsets must still run. */
    private SnapshotState read(Snapshot snapshot) {
        if (logClient.hasInputLimit()) {
            // The rest of the snapshot would be hidden.
            return new SnapshotState(snapshot.number(), 0, false);
        }
        SnapshotLog snapshots =
                logs.computeIfAbsent(snapshot.origin().pipeline(), id -> new SnapshotLog(logClient, id));
        try {
            snapshots.refresh();
            return snapshots.state(snapshot);
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            if (!hasWarned) {
                log.warn(
                        "Windows cannot wait for the snapshots of source {}, so its records can be late: {}",
                        snapshot.origin().source(),
                        e.getMessage());
            }
            hasWarned = true;
            return new SnapshotState(snapshot.number(), 0, false);
        }
    }
}
