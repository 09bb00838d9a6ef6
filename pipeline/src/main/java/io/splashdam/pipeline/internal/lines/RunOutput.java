package io.splashdam.pipeline.internal.lines;

import io.splashdam.pipeline.connector.SourceOutput;

/** Receives the records of consecutive lines together. The result is the same as that of an {@link #offer} for each line. */
public interface RunOutput extends SourceOutput {
    /** Returns false while each record has to be offered alone. */
    boolean takesRuns();

    /** Adds all records to the next commit. Returns false, and adds none, if the topic may refuse one. Requires {@link #takesRuns}. */
    boolean offerAll(String sourcePartition, LineRun run);
}
