/** Holds the types of Kafka's package {@code state.internals} that appear in its public API. */
@NullMarked
package io.splashdam.streams.state.internals;

import org.jspecify.annotations.NullMarked;
