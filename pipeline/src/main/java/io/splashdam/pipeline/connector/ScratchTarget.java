package io.splashdam.pipeline.connector;

import java.io.IOException;
import java.nio.file.Path;

/** Takes the place of the target of a sink while {@code perf} writes generated records. Used by one thread only. */
public interface ScratchTarget {
    /** Returns the sink that writes to this target. It is opened only after {@link #create}. */
    SinkConnector connector();

    /** Creates an empty target with the definition of the real one, and removes what a killed benchmark has left. */
    default void create() throws IOException {}

    /** Removes all that the benchmark has written outside its temporary directory. Also called if {@link #create} has failed. */
    default void remove() throws IOException {}

    /** Is implemented by a {@link SinkConnector} whose real target must not get the generated records of {@code perf --include-sink}. */
    interface Factory {
        /**
         * Returns a target of the same kind as the real one, and changes nothing.
         *
         * @param id the {@linkplain SinkConnector.Context#id id} of the sink, which is the same in each benchmark
         * @param directory a temporary directory for all sinks of the benchmark, which is deleted afterwards
         */
        ScratchTarget scratchTarget(String id, Path directory);
    }
}
