package io.splashdam.state.changelog;

/** Receives the progress of a restore. Called by the thread that restores the store. */
public interface RestoreProgress {
    /** A listener that does nothing. */
    RestoreProgress NONE = new RestoreProgress() {};

    /** Called when it is known which records are missing. */
    default void onPlanned(RestorePlan plan) {}

    /** Returns true if the records that have been read are to be written and reported now. */
    default boolean isAwaitingWrite() {
        return false;
    }

    /**
     * Called when records have been written to the store.
     *
     * @param nextOffset the store contains all records before this offset
     * @param recordsSoFar the number of records that this restore has read
     */
    default void onRestored(long nextOffset, long recordsSoFar) {}
}
