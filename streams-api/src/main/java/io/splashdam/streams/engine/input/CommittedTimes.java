package io.splashdam.streams.engine.input;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.engine.time.IdleOperator;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Reads the commits of other tasks for the {@link IdleOperator}s and the timers of a thread, which never waits for the log. */
final class CommittedTimes {
    private static final long INTERVAL_MS = 1_000;

    private final LogClient logClient;
    private final String applicationId;
    private final ApplicationClock clock;
    private Executor executor = Runnable::run;
    private CompletableFuture<Map<String, List<CommitMetadata>>> reading = completedFuture(Map.of());
    private long checkedMs;

    /** The wall clock of a test driver jumps, and is unrelated to the timestamps. */
    private boolean isDriver = true;

    CommittedTimes(LogClient logClient, String applicationId, ApplicationClock clock) {
        this.logClient = logClient;
        this.applicationId = applicationId;
        this.clock = clock;
    }

    void attach(Executor reader) {
        executor = reader;
        isDriver = false;
    }

    /** Passes the last answer to the operators, and asks again. A failed request only delays their time. */
    void poll(List<Task> tasks, long nowMs) {
        if ((!isDriver && Math.abs(nowMs - checkedMs) < INTERVAL_MS) || !reading.isDone()) {
            return;
        }
        checkedMs = nowMs;
        // A timestamp in the future must not close the windows of other tasks.
        long maxMs = isDriver ? Long.MAX_VALUE : nowMs;
        Set<String> needed = new HashSet<>();
        for (Task task : tasks) {
            for (IdleOperator operator : task.clock().idleOperators()) {
                reading.join().forEach((id, commits) -> operator.onCommits(id, commits, nowMs, maxMs));
                needed.addAll(operator.takeNeededApplications());
            }
        }
        boolean needsInputs = tasks.stream().anyMatch(task -> task.clock().awaitsExport());
        reading = needed.isEmpty() && !needsInputs
                ? completedFuture(Map.of())
                : CompletableFuture.supplyAsync(() -> read(needed, needsInputs), executor)
                        .exceptionally(failure -> Map.of());
    }

    private Map<String, List<CommitMetadata>> read(Set<String> applicationIds, boolean needsInputs) {
        if (needsInputs) {
            readInputs();
        }
        return applicationIds.stream().collect(Collectors.toMap(id -> id, this::read));
    }

    /** Tells timers how far the inputs of their application are in all its processes. Unlike {@link #poll}, this waits for the log. */
    void readInputs() {
        logClient
                .latestCommits(applicationId)
                .forEach((input, commit) -> clock.onInput(
                        input.topic(), CommitMetadata.decode(commit.metadata()).partitionTimeMs()));
    }

    private List<CommitMetadata> read(String id) {
        return logClient.latestCommits(id).values().stream()
                .map(commit -> CommitMetadata.decode(commit.metadata()))
                .toList();
    }
}
