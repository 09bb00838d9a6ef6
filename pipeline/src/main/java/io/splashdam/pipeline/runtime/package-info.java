/**
 * Runs the applications and connectors of a pipeline together. The thread that waits for the pipeline takes the steps.
 *
 * <pre>
 *   PipelineRun: the steps ─► PipelineInstance: TopicPlan, ConnectRunner, KafkaStreams
 *                          └► PipelineLoad: follows the LoadPlan, with RowTimes and TableWait
 *                          └► PipelineEnd: drains each Stage in turn
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.runtime;

import org.jspecify.annotations.NullMarked;
