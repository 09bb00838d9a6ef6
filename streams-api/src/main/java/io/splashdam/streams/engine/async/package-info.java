/**
 * Implements {@code mapAsync}, which calls external services without blocking the stream thread.
 *
 * <pre>
 *   process ─► CallOrder: waits ─► starts (bounded) ─► the user's function; completes on any thread
 *                                                          │ result or failure
 *   forward ◄─ CallOrder: orders ◄─ CompletionQueue ◄──────┘
 * </pre>
 *
 * <p>An attempt that fails or times out can be retried after a backoff. All state is owned by the task's thread, except
 * the {@link CompletionQueue}, to which any thread adds results.
 */
@NullMarked
package io.splashdam.streams.engine.async;

import org.jspecify.annotations.NullMarked;
