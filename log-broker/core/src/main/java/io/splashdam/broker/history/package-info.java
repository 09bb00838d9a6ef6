/**
 * Stores the state-change log of a broker in a cluster, and defines its format (docs/internals/design/cluster.md). One
 * thread at a time appends, and any thread may read. It depends on the disk only.
 *
 * <pre>
 *   StateChange ─► HistoryFiles ─► state-changes/NUMBER.txt ─► HistoryPage ─► splashdam state-changes
 * </pre>
 */
@NullMarked
package io.splashdam.broker.history;

import org.jspecify.annotations.NullMarked;
