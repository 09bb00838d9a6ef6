/**
 * The streams protocol (KIP-1071): the members of a Kafka Streams application send their topology and heartbeats, and
 * the coordinator assigns active and standby tasks.
 *
 * <pre>
 *   GroupTopology + cluster metadata ─► ConfiguredTopology ─► StickyTaskAssignor ─► target assignment
 *   StreamsHeartbeat ─► StreamsDraft ─► records that change the StreamsGroup
 *   TaskReconciliation   moves each member from its current tasks to its target
 * </pre>
 *
 * <p>Epochs, drafts and timers work as in {@code group.consumer}, which this package uses. All classes are pure and
 * owned by the coordinator's thread.
 */
@NullMarked
package io.splashdam.broker.coordinator.group.streams;

import org.jspecify.annotations.NullMarked;
