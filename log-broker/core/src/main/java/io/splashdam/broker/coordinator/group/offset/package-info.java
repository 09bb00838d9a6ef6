/**
 * Committed offsets of consumer groups: commits, also within transactions (KIP-98), queries, and expiration after
 * {@code offsets.retention.minutes}.
 *
 * <p>{@link io.splashdam.broker.coordinator.group.offset.GroupStore} holds the content of one partition of {@code
 * __consumer_offsets}, and changes only by replay. Its idle groups can move to {@code SwappedGroups}, which uses a
 * file. All other classes are pure. All are owned by the coordinator's thread. Depends
 * on {@code group.consumer} and {@code group.classic}.
 */
@NullMarked
package io.splashdam.broker.coordinator.group.offset;

import org.jspecify.annotations.NullMarked;
