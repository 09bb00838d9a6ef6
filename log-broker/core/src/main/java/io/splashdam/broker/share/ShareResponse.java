package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.share.delivery.AcquiredRecords;
import java.util.List;
import java.util.Map;

/**
 * Holds the result of a {@link ShareRequest}. The receiver must release the records of all deliveries.
 *
 * @param error concerns the session; the other fields are then empty
 * @param acknowledged the result for each partition of the request's acknowledgements
 */
public record ShareResponse(
        ErrorCode error, Map<SharePartitionKey, ErrorCode> acknowledged, List<Delivery> deliveries) {

    static ShareResponse failed(ErrorCode error) {
        return new ShareResponse(error, Map.of(), List.of());
    }

    /**
     * Holds what a member receives from one partition.
     *
     * @param records verified batches that contain the acquired records, and perhaps others
     */
    public record Delivery(SharePartitionKey key, ErrorCode error, List<AcquiredRecords> acquired, LogSlice records) {
        static Delivery empty(SharePartitionKey key) {
            return failed(key, ErrorCode.NONE);
        }

        static Delivery failed(SharePartitionKey key, ErrorCode error) {
            return new Delivery(key, error, List.of(), LogSlice.empty(0));
        }
    }
}
