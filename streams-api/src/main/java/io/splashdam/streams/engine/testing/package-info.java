/**
 * The log in memory on which {@link io.splashdam.streams.TopologyTestDriver} runs the real engine. Owned by the
 * test's thread.
 */
@NullMarked
package io.splashdam.streams.engine.testing;

import org.jspecify.annotations.NullMarked;
