/**
 * Resets the parts of a recalculation, or an application without a pipeline (docs/internals/design/recalculation.md).
 * Used by the caller's thread.
 *
 * <pre>
 *   ResetOperation ─► Scope: what is affected ─► ResetPlanner reads the cluster ─► Plan ─► Reset
 * </pre>
 *
 * The package {@code savepoint} uses the same steps to find the topics of a pipeline, and to keep the pipeline stopped.
 */
@NullMarked
package io.splashdam.pipeline.internal.reset;

import org.jspecify.annotations.NullMarked;
