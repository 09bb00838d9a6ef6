/**
 * The command {@code splashdam reassign}, which moves replicas between brokers. It runs on the command's thread. All state of
 * a reassignment is in the cluster, so the command can end at any point (docs/internals/design/cluster.md).
 *
 * <pre>
 *   GoalOptions (placement) or PlanFile ─► Layout (checks) ─► Move ─► Execution ─► Throttle ─► Report
 * </pre>
 */
@NullMarked
package io.splashdam.app.reassign;

import org.jspecify.annotations.NullMarked;
