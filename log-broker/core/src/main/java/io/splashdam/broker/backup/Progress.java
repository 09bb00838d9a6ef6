package io.splashdam.broker.backup;

/** Receives how far a backup or a restore has come. */
public interface Progress {
    /** Called after each piece that was copied, by the copying thread. */
    void copied(long bytes, long totalBytes);

    /** Called with a line for the user about the plan, or about a repeated step. */
    default void note(String line) {}
}
