package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Describes one transactional id for administrators.
 *
 * @param transaction null if there is an error
 * @param owner the user for whom the id is counted; only known in a list
 */
public record DescribedTransaction(
        ErrorCode error, String transactionalId, @Nullable Transaction transaction, Owner owner) {
    DescribedTransaction(ErrorCode error, String transactionalId, @Nullable Transaction transaction) {
        this(error, transactionalId, transaction, Owner.NONE);
    }
}
