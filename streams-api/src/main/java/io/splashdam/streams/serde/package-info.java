/** Serdes that Kafka does not have. The engine calls them without copying bytes to an array. Thread-safe. */
@NullMarked
package io.splashdam.streams.serde;

import org.jspecify.annotations.NullMarked;
