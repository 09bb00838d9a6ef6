package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.coordinator.share.StateRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Sends requests to the share coordinators of other brokers. Thread-safe; no method blocks. */
public interface SharePeers {
    /**
     * Sends one request of the share state APIs. A share partition that the broker has not answered is missing in the
     * result. The future fails if the broker does not respond in time.
     *
     * @param requests have the same class and the same group, but different share partitions
     */
    CompletableFuture<Map<SharePartitionKey, Result>> sendShareState(int brokerId, List<StateRequest> requests);
}
