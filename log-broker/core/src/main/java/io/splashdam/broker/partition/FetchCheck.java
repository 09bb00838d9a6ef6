package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.EpochEnd;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of comparing the position of a fetch request with the leader's log.
 *
 * @param error why the partition cannot be read there, or NONE
 * @param diverging where the reader's log begins to differ at the latest (KIP-595), or null if it is a prefix
 */
public record FetchCheck(ErrorCode error, @Nullable EpochEnd diverging) {
    static final FetchCheck VALID = new FetchCheck(ErrorCode.NONE, null);
    static final FetchCheck OUT_OF_RANGE = new FetchCheck(ErrorCode.OFFSET_OUT_OF_RANGE, null);

    /** Returns whether records may be read from the position. */
    public boolean isValid() {
        return error.isNone() && diverging == null;
    }
}
