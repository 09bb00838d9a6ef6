package io.splashdam.streams.engine.time;

/**
 * Identifies what a source has found in one listing or snapshot (ADR 177).
 *
 * @param number is greater for each later load of the same source
 * @param isAtStart true if the data existed when the source started
 */
public record Load(Origin origin, long number, boolean isAtStart) {
    /** A source of a pipeline. */
    public record Origin(String pipeline, String source) {}
}
