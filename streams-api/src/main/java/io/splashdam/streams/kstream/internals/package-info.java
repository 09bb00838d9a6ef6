/**
 * The implementations of {@link io.splashdam.streams.kstream.Window}. They are internal in Kafka Streams, but tests
 * of applications often create them. Immutable.
 */
@NullMarked
package io.splashdam.streams.kstream.internals;

import org.jspecify.annotations.NullMarked;
