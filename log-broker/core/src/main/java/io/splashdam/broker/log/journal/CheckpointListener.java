package io.splashdam.broker.log.journal;

/** Receives the events of the checkpointer. Called on its thread, one call at a time. */
public interface CheckpointListener {
    /** Ignores all events. */
    CheckpointListener NONE = new CheckpointListener() {};

    /** Called before the segments of a log are forced. */
    default void onForce() {}

    /** Called when the segments of a log have been forced successfully. */
    default void onForced() {}

    /** Called when the checkpoint file has been written. */
    default void onWritten(long nowMs) {}
}
