/**
 * The share coordinator, which stores the delivery state of share partitions in {@code __share_group_state} (KIP-932).
 */
@NullMarked
package io.splashdam.broker.coordinator.share;

import org.jspecify.annotations.NullMarked;
