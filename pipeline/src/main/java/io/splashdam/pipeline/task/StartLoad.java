package io.splashdam.pipeline.task;

/** Says how far a source has copied the input that it has found at its start. */
public enum StartLoad {
    /** The source has not been polled yet, or it has a backlog. */
    OPEN,

    /** The source has committed the end of its load. */
    ENDED
}
