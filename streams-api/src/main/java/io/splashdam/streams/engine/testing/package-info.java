/**
 * Runs the real engine on a log in memory, for {@link io.splashdam.streams.TopologyTestDriver}. Owned by the
 * test's thread. {@code Relocation} serves the comparisons with Kafka Streams.
 */
@NullMarked
package io.splashdam.streams.engine.testing;

import org.jspecify.annotations.NullMarked;
