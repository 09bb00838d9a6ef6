/**
 * Creates and stops the threads of an application, parses its settings, and runs queries on its stores.
 *
 * <p>{@link io.splashdam.streams.engine.app.Lifecycle} starts and stops the threads under its lock. All other state is owned by the
 * stream threads.
 */
@NullMarked
package io.splashdam.streams.engine.app;

import org.jspecify.annotations.NullMarked;
