/**
 * Limits the state that clients create, and divides each limit among the users. docs/reference/limits.md describes the rules.
 *
 * <pre>
 *  request of an Owner ─► Budget.admit ─► state changes ─► Ledger.add ─► Budget: the amount of each owner
 *  log, snapshot, leader ───────────────► state changes ───────┘         (counted, but never refused)
 *  Budget.surplus ─► AbandonedNames, IdleProducers ─► early expiry
 * </pre>
 *
 * <p>The classes are pure. A budget and its ledgers are thread-safe; a {@code KeyedLedger} belongs to one thread.
 */
@NullMarked
package io.splashdam.broker.limit;

import org.jspecify.annotations.NullMarked;
