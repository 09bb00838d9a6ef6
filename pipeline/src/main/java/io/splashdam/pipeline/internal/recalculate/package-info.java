/**
 * Finds out whether a replay of the log would change the results of a pipeline, and replays it
 * (docs/internals/design/recalculation.md). Used by the thread that starts the pipeline.
 *
 * <pre>
 *   the present code ─┐                          ┌─► warnings, summary, console
 *   PipelineRecords ──┼─► ReviewReader ─► Review ┼─► RecalculationPlan ─► Recalculator: a reset, and sinks that replace their targets
 *   sources, targets ─┘                          └─► Acceptance
 * </pre>
 *
 * A {@code Review} is a value. Classes that also read or change the log get a {@code StoredPipeline}.
 * {@link io.splashdam.pipeline.internal.recalculate.ResultChecks} takes these steps before and after a run. {@code Effects} and {@code Replay}
 * keep sinks from sending old results again.
 */
@NullMarked
package io.splashdam.pipeline.internal.recalculate;

import org.jspecify.annotations.NullMarked;
