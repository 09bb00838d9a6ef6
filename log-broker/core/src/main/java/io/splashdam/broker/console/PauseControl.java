package io.splashdam.broker.console;

import java.util.List;

/** Lets a console continue the paused parts of a pipeline, in any of its processes. Thread-safe. */
public interface PauseControl {
    /** Returns the paused parts in the order of their names. Does not block. */
    List<PauseReport> pauses();

    /** Lets a part try again from its last commit. Returns false if it is not paused. */
    boolean resume(String part);

    /**
     * Stores that a record becomes a dead letter, and resumes its part. Blocks until that decision is durable. Returns false if
     * the part is not paused at this record.
     */
    boolean skip(String part, String record);
}
