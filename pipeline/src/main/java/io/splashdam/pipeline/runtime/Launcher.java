package io.splashdam.pipeline.runtime;

/** Lets a command report on a run and stop it. Called by the thread that waits for the run. */
public interface Launcher {
    Launcher NONE = new Launcher() {};

    /** Called before records flow, with the addresses of the HTTP servers. */
    default void onOpen(String addresses) {}

    /** Called repeatedly during each wait. Returns false to stop the run. */
    default boolean keepsRunning() {
        return true;
    }
}
