/**
 * The operators of a topology. Each operator processes a batch of records and forwards its results to the operators
 * downstream.
 *
 * <pre>
 *   RecordBatch: keys values timestamps origins     columns; the bytes of a row are deserialized at their first use
 *        │ process
 *        ▼
 *   Operator ── Output.forward ─► Operator …        receives a batch that is valid until process returns
 * </pre>
 *
 * <p>Operators and batches are owned by the task's thread. Operators have no access to topics, clocks or threads. They
 * get their stores from the {@link OperatorContext} with which they are created.
 */
@NullMarked
package io.splashdam.engine.operator;

import org.jspecify.annotations.NullMarked;
