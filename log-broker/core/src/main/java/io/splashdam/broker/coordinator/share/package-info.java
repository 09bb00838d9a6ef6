/**
 * The share coordinator, which stores the delivery state of share partitions in {@code __share_group_state} (KIP-932).
 *
 * <pre>
 *  group coordinator ─ initialize, summary, delete ─┐
 *                                                   ├─► SharePersister ─► ShareCoordinator ─► ShareShard ─► log
 *  leader of a partition ─ read, write ─────────────┘                     (on any broker)
 * </pre>
 *
 * <p>The records are identical to those of Kafka's {@code ShareSnapshot} and {@code ShareUpdate} schemas. The shards are
 * pure, and are owned by the coordinator's thread. The package depends on the framework in {@code coordinator}.
 */
@NullMarked
package io.splashdam.broker.coordinator.share;

import org.jspecify.annotations.NullMarked;
