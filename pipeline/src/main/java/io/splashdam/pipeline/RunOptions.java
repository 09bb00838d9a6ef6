package io.splashdam.pipeline;

/** Holds the options of {@link Pipeline#run(RunOptions)}, such as {@code new RunOptions().closeWindows()}. Not thread-safe. */
public final class RunOptions {
    boolean closesWindows;

    /** Creates options with which the next run continues the windows whose end the input has not reached. */
    public RunOptions() {}

    /**
     * Closes the last windows and writes their final results, as {@code --close-windows} does. Records that arrive later for
     * these windows are late, so use it only if the input is complete.
     *
     * <p>If several processes run with this option, one of them takes over all tasks to close the windows. The others close
     * their pipelines, and return when that process has finished.
     */
    public RunOptions closeWindows() {
        closesWindows = true;
        return this;
    }
}
