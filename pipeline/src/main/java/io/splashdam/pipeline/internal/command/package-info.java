/**
 * Defines the commands of a pipeline once, for a user's program and for {@code splashdam}. The main thread owns all objects.
 *
 * <pre>
 *   Program (a builder) ─┬─► PipelineOrigin ─► a PipelineCommand ─┬─► Runner: runs and plans, on an OpenedLog
 *   a file (module app) ─┘                                        └─► Maintenance: saves, rolls back and rescales
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.command;

import org.jspecify.annotations.NullMarked;
