/**
 * The group coordinator: members, assignments and committed offsets of consumer groups.
 *
 * <pre>
 *   GroupCoordinator ─► CoordinatorRuntime ─► GroupShard ─┬─► group.offset     committed offsets
 *                                                         ├─► group.streams    the streams protocol (KIP-1071)
 *                                                         ├─► group.consumer   the consumer protocol (KIP-848)
 *                                                         └─► group.classic    the classic protocol
 * </pre>
 *
 * <p>{@code GroupAdmin} sends the requests that concern several groups to the same runtime.
 *
 * <p>The records in {@code __consumer_offsets} are identical to those of Kafka. All state is owned by the thread that
 * drives the runtime. Each package in the diagram uses only those below it.
 */
@NullMarked
package io.splashdam.broker.coordinator.group;

import org.jspecify.annotations.NullMarked;
