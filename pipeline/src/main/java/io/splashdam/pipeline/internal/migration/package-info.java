/**
 * Brings what earlier releases have stored for a pipeline into the present format (docs/internals/formats.md#migrations). No other
 * package of this module knows an earlier format. The classes spell out the keys and the JSON of format 4, so that a later change
 * of a record adds a step and leaves these ones alone.
 *
 * <p>{@link io.splashdam.pipeline.internal.migration.PipelineMigration} runs on the thread that starts or changes the pipeline.
 */
@NullMarked
package io.splashdam.pipeline.internal.migration;

import org.jspecify.annotations.NullMarked;
