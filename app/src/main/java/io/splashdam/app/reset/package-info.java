/**
 * Implements {@code splashdam reset} (ADR 70). Used by the command's thread.
 *
 * <pre>
 *   Stages ─► Scope: what is affected ─► Planner reads the cluster ─► Plan ─► Execution
 * </pre>
 */
@NullMarked
package io.splashdam.app.reset;

import org.jspecify.annotations.NullMarked;
