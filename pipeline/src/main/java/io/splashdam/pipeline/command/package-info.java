/**
 * Runs a pipeline from a command line: that of a user's program, or that of {@code splashdam}. The main thread owns all objects.
 *
 * <pre>
 *   ProgramCommands ─┬─► LogOptions, CommandKeys ─► PipelineDefinition ─┬─► Runner: runs and plans, on an OpenedLog
 *   module app ──────┘                                                  └─► Maintenance: resets, saves and rescales
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.command;

import org.jspecify.annotations.NullMarked;
