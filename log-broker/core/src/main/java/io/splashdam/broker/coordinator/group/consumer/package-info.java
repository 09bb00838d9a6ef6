/**
 * The consumer protocol of consumer groups (KIP-848): members only send heartbeats, and the coordinator assigns the
 * partitions.
 *
 * <pre>
 *   ConsumerHeartbeat ─► GroupDraft ─► records that change the group
 *   Reconciliation       moves each member from its current assignment to the target assignment
 * </pre>
 *
 * <p>While its clients are upgraded, a group can have members of both protocols. For these members, the package uses
 * {@code group.classic}. All classes are pure and owned by the coordinator's thread.
 */
@NullMarked
package io.splashdam.broker.coordinator.group.consumer;

import org.jspecify.annotations.NullMarked;
