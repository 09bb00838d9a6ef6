package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.log.LoadLog;
import io.splashdam.streams.engine.log.LoadState;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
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
 * Finds out when the loads end for which the inputs of a thread wait (ADR 177). Only the log ends a load, and no timer does (ADR 212).
 *
 * <p>Owned by the stream thread, which never waits for the log. One read at a time runs on another thread, and owns
 * {@link #logs} and {@link #hasWarned}.
 */
final class LoadProgress {
    private static final Logger log = LoggerFactory.getLogger(LoadProgress.class);

    // Each read can require a new consumer. The pause is a quarter of the wait so far, within these bounds.
    private static final long MIN_PAUSE_MS = 20;
    private static final long MAX_PAUSE_MS = 1_000;

    /** Only the time since its last progress makes the pause for a load longer than this, so that its end is soon noticed. */
    private static final long ACTIVE_PAUSE_MS = 100;

    /** Any producer can invent the names of sources. Forgetting one only causes another read. */
    static final int MAX_SOURCES = 1_024;

    private final LogClient logClient;
    private final Map<String, LoadLog> logs = new HashMap<>();

    /** The greatest number of each source up to which no load has to be awaited. */
    private final Map<Snapshot.Origin, Long> endedNumbers = new HashMap<>();

    private final Map<Snapshot, Wait> waits = new HashMap<>();
    private Executor executor = Runnable::run;
    private Runnable wakeup = () -> {};
    private @Nullable CompletableFuture<Map<Snapshot, LoadState>> reading;
    private long readMs;
    private boolean hasAdvanced;
    private boolean hasWarned;

    private record Wait(LoadState state, long sinceMs, long progressMs) {}

    /** Says since when a load has been open without progress. */
    record Stall(Snapshot.Origin origin, long sinceMs) {}

    LoadProgress(LogClient logClient) {
        this.logClient = logClient;
    }

    void attach(Executor reader, Runnable onResult) {
        executor = reader;
        wakeup = onResult;
    }

    /** Returns the number of the latest load of a source that is known to have ended, or 0. */
    long endedNumber(Snapshot.Origin origin) {
        return endedNumbers.getOrDefault(origin, 0L);
    }

    /** Returns the one of some loads that has made no progress for the longest time, or null if none is known to be open. */
    @Nullable
    Stall longestStall(Set<Snapshot> loads) {
        Stall longest = null;
        for (Snapshot load : loads) {
            Wait wait = waits.get(load);
            if (wait != null && wait.state.isOpen() && (longest == null || wait.progressMs < longest.sinceMs)) {
                longest = new Stall(load.origin(), wait.progressMs);
            }
        }
        return longest;
    }

    /** Takes the result of the last read, and begins another one if it is due. Returns true if a load has made progress. */
    boolean poll(Set<Snapshot> awaited, long nowMs) {
        hasAdvanced = false;
        waits.keySet().retainAll(awaited);
        if (reading != null && reading.isDone()) {
            finish(reading, nowMs);
            reading = null;
            readMs = nowMs;
        }
        for (Snapshot load : awaited) {
            if (load.number() > endedNumber(load.origin())) {
                waits.computeIfAbsent(load, any -> new Wait(LoadState.NONE, nowMs, nowMs));
            }
        }
        waits.keySet().removeIf(load -> load.number() <= endedNumber(load.origin()));
        if (reading == null && waits.values().stream().anyMatch(wait -> isDue(wait, nowMs))) {
            Set<Snapshot> asked = Set.copyOf(waits.keySet());
            reading = CompletableFuture.supplyAsync(() -> read(asked), executor);
            var unused = reading.whenComplete((result, failure) -> wakeup.run());
        }
        return hasAdvanced;
    }

    private void finish(CompletableFuture<Map<Snapshot, LoadState>> done, long nowMs) {
        try {
            done.join().forEach((load, state) -> onState(load, state, nowMs));
        } catch (CompletionException e) {
            log.debug("The progress of loads cannot be read: {}", e.getMessage());
        }
    }

    private void onState(Snapshot load, LoadState state, long nowMs) {
        setEnded(load.origin(), state.isOpen() ? state.number() - 1 : state.number());
        Wait wait = waits.get(load);
        if (wait != null && !wait.state.equals(state)) {
            waits.put(load, new Wait(state, wait.sinceMs, nowMs));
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

    private Map<Snapshot, LoadState> read(Set<Snapshot> asked) {
        if (logs.size() > MAX_SOURCES) {
            logs.clear();
        }
        Map<Snapshot, LoadState> states = new HashMap<>();
        asked.forEach(load -> states.put(load, read(load)));
        return states;
    }

    /** An application that has no permission for the topic of the offsets must still run. */
    private LoadState read(Snapshot load) {
        if (logClient.hasInputLimit()) {
            // The rest of the load would be hidden.
            return new LoadState(load.number(), 0, false);
        }
        LoadLog loads = logs.computeIfAbsent(load.origin().pipeline(), id -> new LoadLog(logClient, id));
        try {
            loads.refresh();
            return loads.state(load);
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            if (!hasWarned) {
                log.warn(
                        "Windows cannot wait for the loads of source {}, so its records can be late: {}",
                        load.origin().source(),
                        e.getMessage());
            }
            hasWarned = true;
            return new LoadState(load.number(), 0, false);
        }
    }
}
