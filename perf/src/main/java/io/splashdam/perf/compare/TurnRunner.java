package io.splashdam.perf.compare;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.compare.Result.Setup;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;

/** Runs the turns of workloads. A failure is recorded in the workload's tally. Owned by one thread. */
final class TurnRunner {
    private final Bench bench;
    private final Pause pause;

    TurnRunner(Bench bench, Pause pause) {
        this.bench = bench;
        this.pause = pause;
    }

    /** Runs between the preparation of a turn and its measurement. */
    interface Pause {
        void await(List<Side> running) throws IOException, InterruptedException;
    }

    private interface Step {
        void run() throws Exception;
    }

    /** Warms a workload up on both sides, runs its pairs, and closes it. */
    Result runWarm(ComparedWorkload workload, List<Side> sides, int pairs) {
        var tally = new Tally(workload, false);
        sides.forEach(side -> workload.obstacle(side).ifPresent(tally::skip));
        Map<Side, Long> warmUps = new HashMap<>();
        for (Side side : sides) {
            attempt(tally, side, () -> warmUps.put(side, workload.warmUp(side)));
        }
        int count = workload.isRepeated() ? pairs : 1;
        for (int pair = 1; pair <= count; pair++) {
            String label = workload.name() + " " + pair + "/" + count;
            for (Side side : sides) {
                attempt(tally, side, () -> turn(workload, side, sides, warmUps.getOrDefault(side, 0L), tally, label));
            }
        }
        close(workload);
        return tally.result();
    }

    /** Runs one turn of a workload without a warm-up, and closes the workload. */
    void runCold(ComparedWorkload workload, Side side, Tally tally, String label) {
        workload.obstacle(side).ifPresent(tally::skip);
        attempt(tally, side, () -> turn(workload, side, List.of(side), 0, tally, label));
        close(workload);
    }

    private void turn(ComparedWorkload workload, Side side, List<Side> running, long warmUp, Tally tally, String label)
            throws Exception {
        try (Turn turn = workload.prepare(side)) {
            pause.await(running);
            Map<Metric, Double> figures = turn.measure();
            if (bench.workspace().isClosed()) {
                throw new CancellationException();
            }
            tally.add(side.isSplashdam(), new Setup(turn.settings(), turn.durability(), warmUp), figures);
            print(label, side, figures);
        }
    }

    void print(String label, Side side, Map<Metric, Double> figures) {
        bench.progress().println(label + ", " + side.name() + ": " + Metric.describe(figures));
    }

    private void attempt(Tally tally, Side side, Step step) {
        if (!tally.isOpen()) {
            return;
        }
        try {
            requireAlive(side);
            step.run();
        } catch (Exception e) {
            tally.fail(reportFailure(side.name(), endOfBroker(side, e)));
        }
    }

    /** Returns the end of a broker if there was one, because that explains the failure of a client. */
    private static Exception endOfBroker(Side side, Exception otherwise) {
        try {
            requireAlive(side);
            return otherwise;
        } catch (IOException e) {
            return e;
        }
    }

    private static void requireAlive(Side side) throws IOException {
        LocalCluster cluster = side.cluster();
        if (cluster != null) {
            cluster.requireAlive();
        }
    }

    /**
     * Prints a failure, and returns its text.
     *
     * @throws CancellationException if the failure is a consequence of a signal
     */
    String reportFailure(String where, Exception failure) {
        if (failure instanceof InterruptedException || bench.workspace().isClosed()) {
            throw new CancellationException();
        }
        String text = where + ": " + (failure.getMessage() != null ? failure.getMessage() : failure.toString());
        bench.progress().println("failed on " + text);
        return text;
    }

    private void close(ComparedWorkload workload) {
        try {
            workload.close();
        } catch (RuntimeException e) {
            reportFailure("the cleanup of " + workload.name(), e);
        }
    }
}
