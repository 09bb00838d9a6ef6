/**
 * Groups the records of dead letter topics by their errors, and replays or dismisses them. Each node builds its own index.
 * What has been handled is stored in a compacted topic, in the same transaction as the replayed records. One lock in
 * {@code DeadLetters} guards all mutable state.
 */
@NullMarked
package io.splashdam.console.errors;

import org.jspecify.annotations.NullMarked;
