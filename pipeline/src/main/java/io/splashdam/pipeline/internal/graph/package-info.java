/**
 * Describes what a pipeline consists of. It opens neither a broker nor a connector, and its results are immutable.
 *
 * <pre>
 *   keys of a builder, a PipelineFile or options ─► PipelineSettings ─► PipelineDefinition, with its PartGraph
 *
 *   PartGraph ─► Part: PipelineApplication, ConnectorDefinition, PluginDefinition or UnknownApplication
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.graph;

import org.jspecify.annotations.NullMarked;
