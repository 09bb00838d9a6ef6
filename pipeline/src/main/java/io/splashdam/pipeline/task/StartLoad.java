package io.splashdam.pipeline.task;

/** Says how far a source has copied the input that it has found at its start. */
public enum StartLoad {
    /** The source has not been polled yet, or it has a backlog. */
    OPEN,

    /** The source delivers records without reporting a load, and has not been idle yet. */
    UNREPORTED,

    /** The source has committed the end of its load, or has been idle. */
    ENDED
}
