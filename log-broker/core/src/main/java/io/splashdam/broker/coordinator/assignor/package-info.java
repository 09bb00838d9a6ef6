/**
 * The server-side partition assignors of consumer groups (KIP-848).
 *
 * <pre>
 *  members with their topics and previous assignments ─► PartitionAssignor ─► members with their new assignments
 * </pre>
 *
 * <p>All assignors are pure functions: the same input always gives the same result, regardless of the order of maps.
 */
@NullMarked
package io.splashdam.broker.coordinator.assignor;

import org.jspecify.annotations.NullMarked;
