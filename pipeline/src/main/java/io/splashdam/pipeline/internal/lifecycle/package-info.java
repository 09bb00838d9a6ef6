/**
 * Takes a pipeline through its life cycle (docs/internals/design/pipelines.md), on the thread that waits for the
 * pipeline. {@code RunState} has the states and transitions, and
 * {@link io.splashdam.pipeline.internal.lifecycle.PipelineRun} a method for each state.
 *
 * <pre>
 *   PipelineRun ─► PipelineInstance: opens, releases and closes the parts in this process
 *               └► ResultChecks: compares the results with the code and the files, and recalculates them
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
