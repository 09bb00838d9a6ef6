/**
 * Brings what earlier releases have stored for an application into the present format (docs/internals/formats.md#migrations).
 * No other package of the engine knows an earlier format.
 *
 * <p>{@link io.splashdam.streams.engine.migration.ApplicationMigration} runs on the thread that plans the start.
 */
@NullMarked
package io.splashdam.streams.engine.migration;

import org.jspecify.annotations.NullMarked;
