package io.splashdam.streams.engine.simulation;

/** Names something that only some seeds reach. Tests assert that their seeds do, so that a scenario cannot lose its purpose unnoticed. */
enum Path {
    /** A thread has asked for the state of a snapshot after its source had paused for longer than the wait. */
    SNAPSHOT_AWAITED_BEYOND_THE_WAIT,

    /** A transaction of a snapshot has been aborted after its records had reached the log. */
    SNAPSHOT_ABORTED,

    /** A source has restarted, and has continued its open snapshot. */
    SNAPSHOT_CONTINUED,

    /** A source has begun a snapshot after the end of another one. */
    FURTHER_SNAPSHOT,

    /** A reader has committed the hold for the unread input of a stopped writer. */
    STOP_HELD,

    /** The last application has written results while it had such a hold. */
    STOP_PASSED,

    /** An instance has begun to bypass repartition topics through which records had passed. */
    BYPASS_AFTER_TOPICS,

    /** A further instance has ended a bypass while input was left. */
    BYPASS_ENDED
}
