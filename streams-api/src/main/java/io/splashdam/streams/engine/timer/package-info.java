/**
 * Implements the operator with state and timers for each key, and the two operators on top of it
 * (docs/internals/design/timers.md).
 *
 * <pre>
 *   record ─► due? ─ yes ──────────────────────┐
 *              └─ no ─► queue ─ when due ──────┴─► function ─► state, timers and results of the key
 *                         ▲                                            │
 *                         └────────── the first timer of each key ─────┘
 * </pre>
 *
 * <p>All state is owned by the task's thread.
 */
@NullMarked
package io.splashdam.streams.engine.timer;

import org.jspecify.annotations.NullMarked;
