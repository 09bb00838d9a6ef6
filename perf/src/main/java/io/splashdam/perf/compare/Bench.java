package io.splashdam.perf.compare;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.jars.JarCache;
import java.io.PrintStream;

/**
 * Holds what the workloads of a comparison share.
 *
 * @param isQuick true selects short turns
 * @param scale the factor for the number of records and the duration of each turn; normally 1
 * @param workspace provides directories, and starts child processes
 * @param progress standard error
 */
public record Bench(boolean isQuick, double scale, Workspace workspace, JarCache jars, PrintStream progress) {

    /** Returns one of two amounts, multiplied by the scale. The result is at least 1. */
    public long amount(long quick, long full) {
        return Math.max(1, Math.round((isQuick ? quick : full) * scale));
    }
}
