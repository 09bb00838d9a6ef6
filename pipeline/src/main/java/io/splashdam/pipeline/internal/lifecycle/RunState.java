package io.splashdam.pipeline.internal.lifecycle;

import java.util.Set;

/**
 * Lists the states of a {@link PipelineRun}, and the transitions between them. Each state can also be followed by {@link #CLOSED}.
 *
 * <pre>
 *   CREATED ─► CHECKING ─► OPENING ─► (REPLAYING) ─► SNAPSHOTTING ─ serve ─► (CATCHING_UP) ─► SERVING
 *                 ▲                                          │ run
 *                 └── once, if records were late ─────── PROCESSING ─► (PUBLISHING) ─► FINISHED
 * </pre>
 */
enum RunState {
    /** Nothing is open. The results can be reviewed and recalculated. */
    CREATED,
    /** The process waits until no other version runs. The code and the files are then compared with what the results come from. A run may recalculate them. */
    CHECKING,
    /** Missing topics are created, the applications restore their stores, and the connectors open. No record flows. */
    OPENING,
    /** After a recalculation, the applications process the input whose results must not be sent again. */
    REPLAYING,
    /** The applications wait while the sources copy the snapshots that have to come first. */
    SNAPSHOTTING,
    /** After a recalculation, a service processes the existing input, and then lets its sinks replace their targets. */
    CATCHING_UP,
    /** The parts follow their input. */
    SERVING,
    /** The sources read to their ends, and the records pass all parts. The last windows are closed on request. */
    PROCESSING,
    /** After a recalculation, the sinks replace their targets. */
    PUBLISHING,
    /** All input has been processed. The stores can be queried. */
    FINISHED,
    /** All parts have stopped. The results can be reviewed and recalculated. */
    CLOSED;

    boolean canPrecede(RunState next) {
        return successors().contains(next);
    }

    private Set<RunState> successors() {
        return switch (this) {
            case CREATED -> Set.of(CHECKING);
            case CHECKING -> Set.of(OPENING);
            case OPENING -> Set.of(REPLAYING, SNAPSHOTTING);
            case REPLAYING -> Set.of(SNAPSHOTTING);
            case SNAPSHOTTING -> Set.of(CATCHING_UP, SERVING, PROCESSING);
            case CATCHING_UP -> Set.of(SERVING);
            case PROCESSING -> Set.of(CHECKING, PUBLISHING, FINISHED);
            case PUBLISHING -> Set.of(FINISHED);
            // A program may write further input itself, and process it with another call of run().
            case SERVING, FINISHED -> Set.of(PROCESSING);
            case CLOSED -> Set.of();
        };
    }
}
