package io.splashdam.pipeline;

import org.jspecify.annotations.Nullable;

/**
 * Holds a connector's state and counters at one moment. {@link #toString} returns it as one line.
 *
 * @param isSource true for a source, false for a sink
 * @param records the number of records committed since the start
 * @param rejected the number of bad records that were skipped or written to the dead letter topic since the start
 * @param retries the number of retries after temporary failures since the start
 * @param missed the number of input offsets that were skipped since the start, because retention or a tool had deleted them
 * @param rowConflict describes a row of a sink whose newest records have the same time, but different partitions and values,
 *     so that the row can be stale; null if there is none
 * @param error the reason why the connector is retrying, has failed, or has been paused by a failure; null otherwise
 */
public record ConnectorStatus(
        String name,
        boolean isSource,
        ConnectorState state,
        long records,
        long rejected,
        long retries,
        long missed,
        @Nullable String rowConflict,
        @Nullable String error) {
    @Override
    public String toString() {
        return name + " " + state + " records=" + records + " rejected=" + rejected + " retries=" + retries
                + (missed == 0 ? "" : " missed=" + missed) + (rowConflict == null ? "" : " conflict=" + rowConflict)
                + (error == null ? "" : " error=" + error);
    }
}
