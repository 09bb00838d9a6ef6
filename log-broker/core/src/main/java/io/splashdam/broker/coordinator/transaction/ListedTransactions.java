package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;

/**
 * Holds a list of transactional ids and their state.
 *
 * @param error if not NONE, the list may be incomplete
 */
public record ListedTransactions(ErrorCode error, List<DescribedTransaction> transactions) {}
