/**
 * The command {@code splashdam run}, which runs a pipeline, on an embedded broker or on a cluster.
 *
 * <pre>
 *   file, arguments ─► CommandKeys ─► PipelineDefinition (loads the classes) ─► Runner (until SIGTERM or a failure)
 * </pre>
 *
 * <p>A process runs one pipeline. The main thread owns all objects.
 */
@NullMarked
package io.splashdam.pipeline.command;

import org.jspecify.annotations.NullMarked;
