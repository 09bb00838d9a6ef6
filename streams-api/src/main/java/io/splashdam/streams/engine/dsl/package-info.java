/**
 * Implements the interfaces of {@code io.splashdam.streams.kstream}. Each call adds nodes to a graph, and names them
 * as Kafka Streams does.
 *
 * <p>Owned by the thread that builds the topology.
 */
@NullMarked
package io.splashdam.streams.engine.dsl;

import org.jspecify.annotations.NullMarked;
