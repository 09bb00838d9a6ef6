package io.splashdam.perf.compare;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.cluster.Workspace;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * Holds what the workloads of a comparison share.
 *
 * @param isQuick true selects short turns
 * @param scale the factor for the number of records and the duration of each turn; normally 1
 * @param maxWarmUps the most runs of a streams workload before its first turn
 * @param workspace provides directories, and starts child processes
 * @param progress standard error
 */
public record Bench(
        boolean isQuick,
        double scale,
        int maxWarmUps,
        Workspace workspace,
        Function<Peer, List<Path>> jars,
        PrintStream progress) {

    /** Returns one of two amounts, multiplied by the scale. The result is at least 1. */
    public long amount(long quick, long full) {
        return Math.max(1, Math.round((isQuick ? quick : full) * scale));
    }
}
