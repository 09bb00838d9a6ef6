/**
 * Runs connectors and applications together, defined in Java or in a properties file ({@code splashdam run FILE}).
 *
 * <pre>
 *   source.NAME.…, sink.NAME.… ─► PipelineConnectors ┐                ┌─► TopicPlan: checks and missing topics
 *   Sources.of(…), Sinks.of(…) in a topology ────────┼─► PipelineParts ─► PipelineInstance ─► ConnectRunner, KafkaStreams
 *   applications, declared topics ───────────────────┘                └─► PipelineEnd: drains each Stage in turn
 * </pre>
 *
 * Only this package depends on all connectors.
 */
@NullMarked
package io.splashdam.connect.pipeline;

import org.jspecify.annotations.NullMarked;
