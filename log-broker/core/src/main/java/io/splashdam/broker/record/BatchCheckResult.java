package io.splashdam.broker.record;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;

/** Describes the result of validating the batches of an append with {@link BatchCheck}. */
public sealed interface BatchCheckResult {
    /**
     * All batches are valid and may be appended.
     *
     * @param batches the number of batches
     * @param records the number of records in all batches
     * @param maxTimestampMs the largest timestamp of all batches, or -1 if they have none
     */
    record Valid(int batches, int records, long maxTimestampMs) implements BatchCheckResult {}

    /**
     * The append is invalid, and none of its batches may be written.
     *
     * @param recordErrors the invalid records, if the error concerns individual records; at most {@link
     *     #MAX_RECORD_ERRORS}
     */
    record Rejected(ErrorCode error, String message, List<RecordError> recordErrors) implements BatchCheckResult {
        /** The maximum number of records that are listed. Clients reject the whole batch anyway. */
        public static final int MAX_RECORD_ERRORS = 100;

        Rejected(ErrorCode error, String message) {
            this(error, message, List.of());
        }
    }

    /**
     * Describes the error of a single record.
     *
     * @param index the index of the record in its batch
     */
    record RecordError(int index, String message) {}
}
