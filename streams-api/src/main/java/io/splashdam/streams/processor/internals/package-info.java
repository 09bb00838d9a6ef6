/** Classes that are internal in Kafka Streams, but that frameworks refer to by name. Thread-safe. */
@NullMarked
package io.splashdam.streams.processor.internals;

import org.jspecify.annotations.NullMarked;
