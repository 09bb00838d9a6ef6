package io.splashdam.streams.engine.source;

/**
 * Identifies what a source has found in one listing of files or one reading of a table (docs/internals/design/time.md).
 *
 * @param number is greater for each later snapshot of the same source
 * @param isBounded true if the source stops at the end of its data. Otherwise another snapshot may follow at any moment
 */
public record Snapshot(Origin origin, long number, boolean isBounded) {
    /** A source of a pipeline. */
    public record Origin(String pipeline, String source) {}
}
