/**
 * Starts and stops an instance of an application: checks its topics, creates its threads, and reports its state.
 *
 * <p>{@link io.splashdam.streams.engine.app.Lifecycle} starts and stops the threads under its lock. All other state is owned by the
 * stream threads.
 */
@NullMarked
package io.splashdam.streams.engine.app;

import org.jspecify.annotations.NullMarked;
