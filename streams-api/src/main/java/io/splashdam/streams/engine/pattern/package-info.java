/**
 * Implements {@code match} as a function of the operator with timers. The stores have only the events that the partial matches of a key need. The
 * partial matches themselves are on the heap, and are built again from these events when a key is not in the cache.
 *
 * <pre>
 *   record, timer ─► MatchFunction ─► KeyMatcher ─► matches
 *                          │              ▲ replay
 *                          └──────────► EventLog ─► NAME-state: the newest events    NAME-earlier: blocks of older ones
 * </pre>
 *
 * <p>All state is owned by the task's thread.
 */
@NullMarked
package io.splashdam.streams.engine.pattern;

import org.jspecify.annotations.NullMarked;
