package io.splashdam.perf.topology;

/**
 * Holds the figures of one run of an application over its whole input.
 *
 * @param inputs number of input records
 * @param outputs number of output records, including updates that later ones have replaced
 * @param seconds from {@link TopologyHost#runningSinceNs} until the output is complete and the input is committed
 * @param firstResultMs from the start of the application until its first committed output was read. In the first run
 *     of a process, this includes the start of the JVM.
 * @param applicationCpuNs CPU time of the application's process, from the start of the application until the end
 * @param brokerCpuNs CPU time of the brokers in the same period; 0 if it is unknown
 * @param residentBytes resident memory of the application's process at the end
 */
public record RunFigures(
        long inputs,
        long outputs,
        double seconds,
        double firstResultMs,
        long applicationCpuNs,
        long brokerCpuNs,
        long residentBytes,
        Processing processing) {

    /**
     * Holds the figures from {@link TopologyHost#runningSinceNs} until the output was correct for the first time. They
     * include neither the start of the application nor the wait for its last commit.
     *
     * @param startMs from the start of the application until this period began
     * @param cpuNs CPU time of the application's process
     * @param longestGapMs longest time between two outputs that became visible one after the other
     */
    public record Processing(double startMs, double seconds, long cpuNs, double longestGapMs) {}

    /** Returns the processing rate. */
    public double inputsPerS() {
        return inputs / seconds;
    }

    /** Returns the CPU seconds of the application for a million inputs. */
    public double applicationCpuSPerMillion() {
        return applicationCpuNs / 1e3 / inputs;
    }

    /** Returns the CPU seconds of the brokers for a million inputs. */
    public double brokerCpuSPerMillion() {
        return brokerCpuNs / 1e3 / inputs;
    }
}
