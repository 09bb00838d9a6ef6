package io.splashdam.streams.engine.source;

/**
 * Identifies what a source has found in one listing or snapshot (ADR 177).
 *
 * @param number is greater for each later load of the same source
 * @param isBounded true if the source stops at the end of its data. Otherwise another load may follow at any moment
 */
public record Snapshot(Origin origin, long number, boolean isBounded) {
    /** A source of a pipeline. */
    public record Origin(String pipeline, String source) {}
}
