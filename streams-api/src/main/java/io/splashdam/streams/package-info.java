/**
 * The entry points of the API: topologies, their settings, the applications that run them, and the driver for tests.
 *
 * <p>This package and those below it mirror {@code org.apache.kafka.streams}. The artifact {@code kafka-streams}
 * contains them under that name. Classes and methods that Kafka Streams does not have say so. Members whose types
 * belong to {@code io.splashdam.streams.engine} are for the engine, and may change.
 *
 * <p>A topology is built by one thread. Applications are thread-safe.
 */
@NullMarked
package io.splashdam.streams;

import org.jspecify.annotations.NullMarked;
