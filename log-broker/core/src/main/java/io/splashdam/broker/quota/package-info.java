/**
 * Measures what clients use, and calculates how long they must wait (KIP-13, KIP-124, KIP-599, KIP-612).
 *
 * <p>The public classes are thread-safe, because the connections of one user are spread over all event loops. Time is a parameter.
 */
@NullMarked
package io.splashdam.broker.quota;

import org.jspecify.annotations.NullMarked;
