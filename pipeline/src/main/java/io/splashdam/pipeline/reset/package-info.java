/**
 * Resets a pipeline or an application (ADR 70). Used by the caller's thread.
 *
 * <pre>
 *   ResetOperation ─► Scope: what is affected ─► Planner reads the cluster ─► Plan ─► Reset
 * </pre>
 *
 * The package {@code savepoint} uses the same steps to find the topics of a pipeline, and to keep the pipeline stopped.
 */
@NullMarked
package io.splashdam.pipeline.reset;

import org.jspecify.annotations.NullMarked;
