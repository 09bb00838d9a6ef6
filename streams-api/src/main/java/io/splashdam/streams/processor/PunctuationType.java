package io.splashdam.streams.processor;

/** Specifies the clock of a punctuation. */
public enum PunctuationType {
    /** The largest timestamp that the task has seen. It advances only with records. */
    STREAM_TIME,
    /** The system clock. */
    WALL_CLOCK_TIME
}
