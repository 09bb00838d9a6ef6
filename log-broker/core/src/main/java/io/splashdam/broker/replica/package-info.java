/**
 * Keeps the replicas of this broker in the state that the metadata assigns to them. A single node uses only {@code Replicas}.
 *
 * <pre>
 *   image ─► Replication ─┬─► Replicas           creates and deletes partitions
 *                         ├─► Repairs            copies a damaged replica again ───────┐
 *                         └─► UncleanRecovery    finds the longest log ────────────────┼─► StepAside ─► controller
 *   supervisor ─► Handover                       reacts to a stuck or isolated broker ─┘
 * </pre>
 *
 * <p>The lock of {@code Replication} guards the state. {@code StepAside} and {@code Handover} do not take that lock, so they
 * work while a disk hangs. The pure package {@code replication} makes the decisions.
 */
@NullMarked
package io.splashdam.broker.replica;

import org.jspecify.annotations.NullMarked;
