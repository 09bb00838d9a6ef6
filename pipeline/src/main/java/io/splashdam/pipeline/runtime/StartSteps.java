package io.splashdam.pipeline.runtime;

/** Adds steps to the start of a pipeline. Called by the thread that starts it. An exception fails the start. */
public interface StartSteps {
    /** Called before the topics and applications are checked, while all parts are stopped. */
    void beforeChecks() throws InterruptedException;

    /** Called when the checks have passed, and before any record flows. */
    void beforeRecords();

    /** Called when all parts are open and held, before the sources load their existing data. */
    default void beforeLoad() throws InterruptedException {}
}
