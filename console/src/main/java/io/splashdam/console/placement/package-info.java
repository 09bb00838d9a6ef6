/**
 * Decides which brokers store the replicas of partitions. It is pure: equal input gives equal plans.
 *
 * <pre>
 *   Planner ─► a Draft for each partition ─► Leveler (replicas) ─► ByteLeveler ─► Leveler (preferred leaders)
 * </pre>
 */
@NullMarked
package io.splashdam.console.placement;

import org.jspecify.annotations.NullMarked;
