package io.splashdam.perf.workload;

import io.splashdam.perf.workload.Inputs.InputReceiver;
import io.splashdam.streams.Topology;
import java.util.List;
import java.util.function.BiConsumer;

/** Defines a topology together with its input and its exact results. Implementations are immutable values. */
public interface Job {
    /** Returns a name that identifies the topology, and may be part of a topic name. */
    String name();

    /** Returns the number of input records that rates refer to. */
    long records();

    /** Returns the names of the input topics. Jobs with the same names and the same seed have the same input. */
    List<String> topics();

    /** Generates the input. */
    void generate(InputReceiver receiver);

    /** Builds the topology. It uses only the API that Kafka Streams has too. */
    Topology topology(List<String> inputs, String output);

    /** Returns true if an output record replaces the previous one with its key. A null value then deletes the key. */
    boolean emitsUpdates();

    /** Returns true if a correct output shows that all input has been read, so that a run need not wait for committed offsets. */
    default boolean endsWithItsOutput() {
        return false;
    }

    /** Returns n if the keys of all results are {@link Inputs#key} of numbers below n, and otherwise 0. */
    default int numberedKeys() {
        return 0;
    }

    /** Computes the final results in memory, without a streams library, and passes on the key and value of each. */
    void computeResults(BiConsumer<byte[], byte[]> results);
}
