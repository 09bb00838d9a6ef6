/**
 * Describes what an application runs: its tasks, the partitions that they read, and the settings of their engines.
 *
 * <p>All classes are immutable, and may be used by any thread.
 */
@NullMarked
package io.splashdam.streams.engine.plan;

import org.jspecify.annotations.NullMarked;
