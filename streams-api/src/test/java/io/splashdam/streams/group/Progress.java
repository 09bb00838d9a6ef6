package io.splashdam.streams.group;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Waits for results for as long as the instances make progress, so that a slow machine only makes a test longer. */
record Progress(String run, Outcome outcome, List<Instance> instances) {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(90);

    /**
     * Waits until the condition holds, and returns the longest time without progress. Progress is a step in the start of
     * an instance, or a result of a record from before this call. Both are finite, so neither repeated rebalances nor
     * the new results of other tasks can hide a task that is stuck.
     */
    Duration await(BooleanSupplier condition) throws IOException, InterruptedException {
        long beginMs = System.currentTimeMillis();
        long progressNs = System.nanoTime();
        long longestNs = 0;
        int steps = 0;
        while (!condition.getAsBoolean()) {
            int stepsBefore = steps;
            steps = instances.stream().mapToInt(Instance::steps).sum();
            boolean hasProgressed = outcome.look(Duration.ofMillis(50)) <= beginMs || steps > stepsBefore;
            long nowNs = System.nanoTime();
            longestNs = Math.max(longestNs, nowNs - progressNs);
            if (hasProgressed) {
                progressNs = nowNs;
            } else if (nowNs - progressNs > MAX_PAUSE.toNanos()) {
                throw failure("no progress for " + MAX_PAUSE.toSeconds() + " s");
            }
            if (instances.stream().anyMatch(Instance::hasFailed)) {
                throw failure("an instance has failed");
            }
        }
        return Duration.ofNanos(longestNs);
    }

    /** Waits for the results of all records. The input must have ended. */
    void awaitAll() throws IOException, InterruptedException {
        await(() -> outcome.hasSeenInput() && outcome.completed() == outcome.count("in"));
        // This would reveal surplus records.
        outcome.look(Duration.ofMillis(500));
    }

    private AssertionError failure(String reason) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder(run + ": " + reason + ", with " + outcome);
        for (Instance each : instances) {
            text.append("\n\n").append(each.describe());
        }
        return new AssertionError(text.toString());
    }
}
