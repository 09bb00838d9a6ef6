/** Serdes that Kafka does not have. Thread-safe. */
@NullMarked
package io.splashdam.streams.serde;

import org.jspecify.annotations.NullMarked;
