/**
 * Implements the operators that forward records later: {@code delay}, {@code delayUntil} and {@code retry}.
 *
 * <pre>
 *   Delay     record ─► due? ─ yes ─► forward
 *                        └─ no ─► store ─ when due ─► forward
 *   Retrying  record ─► next operator ─ throws ─► store ─ when due ─► retry ─ no attempts left ─► dead letters
 * </pre>
 *
 * <p>All state is owned by the task's thread. {@link HeldRecords} keeps the waiting records in a state store with a
 * changelog, sorted by due time.
 */
@NullMarked
package io.splashdam.streams.engine.delay;

import org.jspecify.annotations.NullMarked;
