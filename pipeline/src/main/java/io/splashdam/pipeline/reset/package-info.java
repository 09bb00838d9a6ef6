/**
 * Resets, saves and rescales a pipeline or an application (ADRs 70, 159 and 160). Used by the caller's thread.
 *
 * <pre>
 *   ResetStage ─► Scope: what is affected ─► Planner reads the cluster ─► Plan ─► Reset
 *   Savepoint ─► Archive in a directory ─► Restore ─┬─► Copier installs the state
 *   Rescale   ─► Archive in a topic ────────────────┘
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.reset;

import org.jspecify.annotations.NullMarked;
