package io.splashdam.perf.topology;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.workload.Job;
import io.splashdam.shell.measure.ProcessFigures;
import java.util.List;
import java.util.OptionalLong;

/** Runs one application after the other in the same JVM, so that later ones find its code compiled. */
public interface TopologyHost extends AutoCloseable {
    /** Starts an application with empty stores. */
    void start(Job job, String applicationId, List<String> inputs, String output) throws LoadFailure;

    /**
     * Returns the {@code System.nanoTime()} at which the application began to work, if it has. That is when it reached
     * the state {@code RUNNING}, or when its consumer returned the first records if that was earlier.
     *
     * @throws LoadFailure if the application has failed
     */
    OptionalLong runningSinceNs() throws LoadFailure;

    /** Returns true if the application has ended by itself, after it has committed the results of all of its input. */
    default boolean hasEnded() {
        return false;
    }

    /** Returns the resource usage of the JVM since its start, or zeros before that. */
    ProcessFigures usage();

    /** Closes the application and deletes its stores. */
    void stop() throws LoadFailure;

    /** Ends an application that is still running, and releases all resources. */
    @Override
    void close();
}
