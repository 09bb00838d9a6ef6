package io.splashdam.pipeline.connector;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a source that can notice, but cannot prevent, that it passes on records twice. The summary of each run and the plan
 * report this, and a bounded run fails, until the user accepts the results. Immutable.
 */
public interface RepeatingSource extends SourceConnector {
    /**
     * Says which input has been repeated, or will be in the next run, and what to do. The text has no final period. Called at each
     * start, and must change nothing.
     *
     * @param committed the {@linkplain Context#offsets offsets} of the source
     * @throws IOException if the input cannot be examined now; nothing is reported then
     */
    Optional<String> repeats(Map<String, String> committed) throws IOException;

    /** Returns all offsets with which {@link #repeats} reports nothing. */
    Map<String, String> acceptRepeats(Map<String, String> committed);
}
