package io.splashdam.pipeline.connector;

import java.io.IOException;

/** Takes the place of the target of a sink while {@code perf} writes generated records. Used by one thread only. */
public interface ScratchTarget {
    /** Returns the sink that writes to this target. It is opened only after {@link #create}. */
    SinkConnector connector();

    /** Creates an empty target with the definition of the real one, and removes what a killed load has left. */
    default void create() throws IOException {}

    /** Removes all that the load has written outside its temporary directory. Also called if {@link #create} has failed. */
    default void remove() throws IOException {}
}
