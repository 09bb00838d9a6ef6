/**
 * Describes sequences of events for {@link io.splashdam.streams.kstream.KGroupedStream#match}. Kafka Streams does not have this package. It is apart from
 * {@code kstream}, so that a program can import all of that package and {@code java.util.regex}.
 *
 * <p>All classes are immutable.
 */
@NullMarked
package io.splashdam.streams.pattern;

import org.jspecify.annotations.NullMarked;
