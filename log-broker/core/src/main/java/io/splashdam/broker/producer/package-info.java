/**
 * The producer state of a partition: the last sequence numbers and the open transaction of each producer. The state is
 * derived from the log, so the leader, a follower and a restarted broker have the same state. Only {@code append}
 * changes it.
 *
 * <pre>
 *  batch ─► check ─► InSequence ─► (log) ─► append ─► entry: epoch, last five batches, start of an open transaction
 *              ├──► Duplicate: the original response           │
 *              └──► Rejected: a protocol error                 └─► snapshot: Kafka's .snapshot file
 * </pre>
 *
 * <p>The classes are pure and owned by the append thread. Each producer id needs 110 to 220 bytes of heap.
 *
 * <p>There is no method to truncate the state. Instead, clear it, load the last snapshot at or below the offset, and
 * append the batches that follow. As in Kafka, producers are removed only when they expire, not when the log start
 * offset advances.
 */
@NullMarked
package io.splashdam.broker.producer;

import org.jspecify.annotations.NullMarked;
