/**
 * The operators of a topology. Each operator processes one record and forwards its results at once, so a record passes
 * all operators of its task before the next one starts (docs/internals/design/commits.md).
 *
 * <pre>
 *   Row: key value timestamp headers origin        bytes are deserialized at their first use
 *        │ process
 *        ▼
 *   Operator ── Output.forward ─► Operator …       depth first, children in the order in which they were added
 * </pre>
 *
 * <p>Operators and rows are owned by the task's thread. Operators have no access to topics, clocks or threads. They get
 * their stores from the {@link OperatorContext} with which they are created.
 */
@NullMarked
package io.splashdam.streams.engine.operator;

import org.jspecify.annotations.NullMarked;
