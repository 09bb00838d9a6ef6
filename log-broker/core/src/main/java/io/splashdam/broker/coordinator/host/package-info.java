/**
 * Runs the coordinators on the partitions of a broker.
 *
 * <pre>
 *   Coordinators ─► a coordinator ─► InternalTopicLog (single node) or ReplicatedShardLog (cluster) ─► ring
 * </pre>
 *
 * <p>{@code Coordinators} is thread-safe. Each log is used by the thread of its coordinator.
 */
@NullMarked
package io.splashdam.broker.coordinator.host;

import org.jspecify.annotations.NullMarked;
