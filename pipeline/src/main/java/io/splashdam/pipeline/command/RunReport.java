package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelineSummary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the course of a run to the user. Called by the main thread, and for the progress by one other thread. */
public interface RunReport {
    /**
     * Holds what a run has done.
     *
     * @param dropped a line for each operator and cause that has dropped records, or has joined them out of order
     * @param rates a line with the duration and the rates of the connectors, or null if there are no connectors
     */
    record Result(
            PipelineSummary summary,
            List<String> dropped,
            @Nullable String rates) {}

    /** Receives the line {@code running} with the addresses, before records flow. */
    void onOpen(String line);

    /** Receives a line from time to time during a long run. */
    void onProgress(String line);

    /** Called after the last commit, unless a part has failed. */
    void onEnd(Result result);
}
