/**
 * A small framework for coordinators, which keep their state in the partitions of an internal topic: groups,
 * transactions and the state of share partitions.
 *
 * <pre>
 *  request ─► queue ─► Operation.decide ─► records ─► replay ─► ShardLog.append ══► committed
 *                              │                                                        │
 *                              └── completions ─► held until the commit ────────────────┴─► responses
 * </pre>
 *
 * <p>A {@link io.splashdam.broker.coordinator.CoordinatorShard} is pure. Its persistent state changes only by {@code replay},
 * so a running shard and a shard that was loaded from the log have the same state. {@link
 * io.splashdam.broker.coordinator.CoordinatorRuntime} owns all shards and is driven by one thread. Responses, also those to
 * read requests, are sent only after the records that they depend on are committed.
 */
@NullMarked
package io.splashdam.broker.coordinator;

import org.jspecify.annotations.NullMarked;
