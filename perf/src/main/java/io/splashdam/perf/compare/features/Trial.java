package io.splashdam.perf.compare.features;

/**
 * Holds one input of a feature, which both sides process several times. Each run starts the clock before its work, and
 * stops the clock before it reads its results back.
 */
interface Trial extends AutoCloseable {
    /** Processes the input with Splashdam. Returns a short summary of the results, such as their number and checksum. */
    Object runFeature(CpuClock clock) throws Exception;

    /** Processes the input with the baseline. Returns a summary that must equal that of {@link #runFeature}. */
    Object runBaseline(CpuClock clock) throws Exception;

    @Override
    default void close() {}
}
