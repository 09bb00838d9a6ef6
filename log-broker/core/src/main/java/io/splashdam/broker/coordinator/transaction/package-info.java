/**
 * The transaction coordinator (KIP-98, KIP-360, KIP-890). It knows which producer owns a transactional id, which
 * partitions belong to its transaction, and whether the transaction commits or aborts.
 *
 * <pre>
 *  api ─► TransactionCoordinator ─► CoordinatorRuntime ─► TransactionShard ─► Transaction (changed only by replay)
 *                 │                                       │
 *                 └── partitions ◄──── WriteMarkers ◄─────┘  after the Prepare record is committed
 *
 *  Empty ─► Ongoing ─► PrepareCommit | PrepareAbort ─► CompleteCommit | CompleteAbort ─► Ongoing …
 * </pre>
 *
 * <p>The records in {@code __transaction_state} are identical to those of Kafka's {@code TransactionLog…} schemas. All
 * state is owned by the thread that drives the runtime. The outcome of a transaction is decided when its Prepare record
 * is committed. The transaction markers then make the outcome known in the partitions.
 */
@NullMarked
package io.splashdam.broker.coordinator.transaction;

import org.jspecify.annotations.NullMarked;
