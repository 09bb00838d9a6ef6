/**
 * Connects coordinators with the leaders of partitions, which may be on the same broker or on another one.
 *
 * <pre>
 *  first batch ─► TransactionVerifier ─ AddPartitionsToTxn ─► coordinator
 *                   │ opens                                       │ commit or abort
 *                 guard ◄─ ends ─ TransactionMarkers ◄─ WriteTxnMarkers ─ MarkerRouter
 *                   │ is checked by
 *                 append
 *
 *  share partition or group ─► ShareStateRouter ─► share coordinator, directly or through RemoteShareCoordinators
 * </pre>
 *
 * <p>The classes are thread-safe and have no threads. The coordinator repeats markers that fail, and clients repeat
 * requests whose verification fails. Only {@code ShareStateRouter} repeats requests by itself.
 */
@NullMarked
package io.splashdam.broker.coordinator.routing;

import org.jspecify.annotations.NullMarked;
