/** Classes that are internal in Kafka Streams, but that the tests of exception handlers refer to by name. */
@NullMarked
package io.splashdam.streams.errors.internals;

import org.jspecify.annotations.NullMarked;
