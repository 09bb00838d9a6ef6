package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Describes one transactional id for administrators.
 *
 * @param transaction null if there is an error
 */
public record DescribedTransaction(
        ErrorCode error, String transactionalId, @Nullable Transaction transaction) {}
