package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.share.delivery.Selection;
import java.util.function.Consumer;

/**
 * Holds records of one partition that a fetch may acquire. It must be accepted or declined before the share thread
 * does anything else with this partition.
 *
 * @param isAll whether the log has no further records
 * @param acquire locks the records for the member with this id
 */
record Offer(SharePartitionKey key, Selection selection, LogSlice records, boolean isAll, Consumer<String> acquire) {
    /** Returns whether there are only offsets to skip, such as aborted records. */
    boolean isEmpty() {
        return selection.acquired().isEmpty();
    }

    ShareResponse.Delivery accept(String memberId) {
        acquire.accept(memberId);
        return new ShareResponse.Delivery(key, ErrorCode.NONE, selection.acquired(), records);
    }

    void decline() {
        records.release();
    }
}
