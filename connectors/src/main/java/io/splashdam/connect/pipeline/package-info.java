/**
 * Runs connectors and applications together, defined in Java or in a properties file ({@code splashdam run FILE}).
 *
 * <pre>
 *   PipelineBuilder, PipelineFile ─► PipelineSettings ─► PipelineDefinition, with its PipelineParts ─► Pipeline
 *   Pipeline ─► PipelineRun: the steps ─► PipelineInstance: TopicPlan, ConnectRunner, KafkaStreams
 *                                      └► PipelineLoad: follows the LoadPlan; PipelineEnd: drains each Stage in turn
 * </pre>
 *
 * Only this package depends on all connectors.
 */
@NullMarked
package io.splashdam.connect.pipeline;

import org.jspecify.annotations.NullMarked;
