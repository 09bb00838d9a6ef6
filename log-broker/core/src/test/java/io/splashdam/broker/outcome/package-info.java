/**
 * Checks the invariants of transactions on a history from a simulation, from network clients or from killed processes.
 *
 * <pre>
 *  a run ─► Observations (a list of events, in the order in which they were seen) ─► TransactionCheck, one class per rule
 * </pre>
 *
 * <p>A test records the following events. Every record that a run writes has a value of its own, and every transaction a name of its own.
 * <ol>
 *   <li>{@code Initialized} when a producer has initialized a transactional id; each owner of an id has a higher number than the
 *       one before. {@code Began}, {@code Wrote} and {@code WroteOffset} before the record or offset is sent, {@code CommitRequested} before the
 *       commit is sent, {@code Completed} when its outcome is known.
 *   <li>{@code Read} for each record that a {@code read_committed} reader gets, with the partition ("topic-0") and its offset. A reader that
 *       restarts has a new name.
 *   <li>{@code FoundOffset} and then {@code Swept} when a reader has read everything from the beginning to the end of all partitions, and
 *       no write is in flight: only then "all or nothing" and "nothing lost" are checked.
 *   <li>{@code Stable} at any time: the last stable offset and the high watermark of a partition at that moment.
 *   <li>{@code MayBeLost} for a transaction whose loss its topics allow, by a power loss under {@code durability=os}; it must still be
 *       lost as a whole.
 * </ol>
 * Then {@code Observations.check()}, or each check alone. {@link io.splashdam.broker.outcome.Observations} may be fed by any thread; events that
 * must be in order are to be added by the thread that saw the first before it lets the second happen.
 */
@NullMarked
package io.splashdam.broker.outcome;

import org.jspecify.annotations.NullMarked;
