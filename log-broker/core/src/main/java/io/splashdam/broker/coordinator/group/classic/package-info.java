/**
 * The classic protocol of consumer groups: members join with JoinGroup, one of them assigns the partitions, and
 * SyncGroup distributes the assignments.
 *
 * <pre>
 *   Empty ─► PreparingRebalance ─► CompletingRebalance ─► Stable ─► PreparingRebalance …
 * </pre>
 *
 * <p>The log contains the members and assignments of completed rebalances, but not the waiting requests. The broker
 * does not interpret subscriptions and assignments. All classes are pure and owned by the coordinator's thread.
 */
@NullMarked
package io.splashdam.broker.coordinator.group.classic;

import org.jspecify.annotations.NullMarked;
