package io.splashdam.broker.share.delivery;

/**
 * Says how many records a member wants.
 *
 * @param batchSize the number of records that should stay together when they are delivered again
 * @param isRecordLimit true if {@code maxRecords} must not be exceeded. Otherwise the member also receives the rest of
 *     the last batch (KIP-1206)
 */
public record Demand(int maxRecords, int batchSize, boolean isRecordLimit) {
    /** The smallest demand. */
    public static final Demand ONE_RECORD = new Demand(1, 1, true);

    /** Returns what remains after the member has received this many records. */
    public Demand without(long records) {
        return new Demand((int) Math.max(0, maxRecords - records), batchSize, isRecordLimit);
    }
}
