/**
 * Finds out whether the results of a pipeline equal those of a fresh run, and makes them so (ADR 184). Used by the thread that
 * starts the pipeline.
 *
 * <pre>
 *   Part: the present code ──┐                ┌─► warnings, summary, console
 *   ProvenanceLog ───────────┼─► Review ──────┼─► RecalculationPlan ─► Recalculator: a reset, and sinks that replace their targets
 *   sources: their files ────┘                └─► Acceptance
 * </pre>
 *
 * {@link io.splashdam.pipeline.recalculate.CheckedRun} takes these steps before and after a run. {@code Effects} and {@code Replay}
 * keep sinks from sending old results again (ADR 216).
 */
@NullMarked
package io.splashdam.pipeline.recalculate;

import org.jspecify.annotations.NullMarked;
