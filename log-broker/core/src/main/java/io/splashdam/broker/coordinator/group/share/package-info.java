/**
 * The members and assignments of share groups (KIP-932). Several members can have the same partition, so nothing is
 * revoked. A partition is assigned only after the share coordinator has initialized its state.
 *
 * <pre>
 *  heartbeat, reset or deletion ─► records, StateChange ─► share coordinator ─► StateChanges.complete ─► records
 * </pre>
 *
 * <p>All classes are pure. The thread that drives the group coordinator owns their state.
 */
@NullMarked
package io.splashdam.broker.coordinator.group.share;

import org.jspecify.annotations.NullMarked;
