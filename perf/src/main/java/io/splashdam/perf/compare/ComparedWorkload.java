package io.splashdam.perf.compare;

import java.util.Optional;

/**
 * Represents a workload that runs on both sides of a comparison. It is closed after its last turn. An exception from a
 * turn fails only this workload.
 */
public interface ComparedWorkload extends AutoCloseable {
    /**
     * Returns the name for {@code --workloads}, such as {@code produce-1kb}. The part before a hyphen selects it too.
     */
    String name();

    /** Returns a description of at most about 40 characters, such as "Produce 1 KB". */
    String title();

    /** Returns what the rates count, in the plural. */
    default String unit() {
        return "records";
    }

    /** Returns true if this workload measures a streams library, and false if it measures only brokers. */
    default boolean isStreams() {
        return false;
    }

    /**
     * Returns true if this workload also runs on brokers that have just started. Each such turn uses a new instance,
     * and has no warm-up.
     */
    default boolean isMeasuredCold() {
        return false;
    }

    /** Returns false if one pair is enough, because further turns would only read the same value again. */
    default boolean isRepeated() {
        return true;
    }

    /** Returns the most disk space that one replica of one side uses at a time. */
    long diskBytes();

    /** Returns why this workload cannot run on a side, if it cannot. */
    default Optional<String> obstacle(Side side) {
        return Optional.empty();
    }

    /** Runs once for each side before the first warm turn. Returns the number of records, or 0 if it does nothing. */
    long warmUp(Side side) throws Exception;

    /** Does everything that is not measured, such as creating and filling topics. */
    Turn prepare(Side side) throws Exception;

    /** Releases what several turns have shared, such as input topics. */
    @Override
    default void close() {}
}
