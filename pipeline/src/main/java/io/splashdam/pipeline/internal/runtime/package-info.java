/**
 * Runs the applications and connectors of a pipeline together. The thread that waits for the pipeline takes the steps.
 *
 * <pre>
 *   PipelineInstance ─► StartChecks: checks the applications, and creates the topics of the TopicPlan
 *                    └► StartOrder: lets the rows precede the events, as InputKinds divides them
 *   Drain ─► PipelineEnd: lets each part catch up, and closes the last windows
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.runtime;

import org.jspecify.annotations.NullMarked;
