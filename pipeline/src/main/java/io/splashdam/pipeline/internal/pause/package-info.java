/**
 * Pauses the parts of a service that have failed, and lets them continue (docs/internals/design/errors.md). The failed
 * threads, the console and the user's program call it. The lock of {@code PausedParts} guards its state.
 *
 * <pre>
 *   failure ─► has a user allowed to skip the record? ─ yes ─► dead letter
 *                       │ no                                        ▲
 *                       └─► paused ─ skip ─► SkipLog ───────────────┘
 *                              └──── resume, or a temporary cause ─► again from the last commit
 * </pre>
 *
 * <p>{@code PauseLog} shows each pause to the other processes, which can skip and resume too.
 */
@NullMarked
package io.splashdam.pipeline.internal.pause;

import org.jspecify.annotations.NullMarked;
