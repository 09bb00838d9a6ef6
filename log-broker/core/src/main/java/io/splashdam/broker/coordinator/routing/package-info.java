/**
 * Connects transaction coordinators with the leaders of partitions, which may be on the same broker or on another one.
 *
 * <pre>
 *  first batch ─► TransactionVerifier ─ AddPartitionsToTxn ─► coordinator
 *                   │ opens                                       │ commit or abort
 *                 guard ◄─ ends ─ TransactionMarkers ◄─ WriteTxnMarkers ─ MarkerRouter
 *                   │ is checked by
 *                 append
 * </pre>
 *
 * <p>The classes are thread-safe and have no threads or timers. The coordinator repeats markers that fail, and clients
 * repeat requests whose verification fails.
 */
@NullMarked
package io.splashdam.broker.coordinator.routing;

import org.jspecify.annotations.NullMarked;
