/**
 * Compares a topology with the state that earlier runs of its application have left
 * (docs/internals/design/topology-changes.md).
 *
 * <pre>
 *   topology ─► DeclaredState ─┐
 *                              ├─► Comparison ─► StatePlan ─► refusal, warning, or the table of plan
 *   log ──────► StoredState ───┘   Pairing proposes state.names; OnlyPairing needs no confirmation
 * </pre>
 *
 * <p>{@link io.splashdam.streams.engine.changes.ChangeCheck} does this on the thread that starts the application.
 * {@link io.splashdam.streams.engine.changes.SeparateApplications} uses the same topic to tell other applications how
 * their inputs are written.
 */
@NullMarked
package io.splashdam.streams.engine.changes;

import org.jspecify.annotations.NullMarked;
