/**
 * Follows the snapshots over time: the history of the last hour, what needs attention, and what has changed. A snapshot
 * is taken by the thread that needs one, under the lock of {@link io.splashdam.console.watch.Monitor}.
 */
@NullMarked
package io.splashdam.console.watch;

import org.jspecify.annotations.NullMarked;
