package io.splashdam.broker.partition;

/** Specifies what an append requires, and which checks of the producer's transaction apply to it. */
public enum AppendRule {
    /**
     * Requires only the leader to have the batches ({@code acks=1}). Transactional batches must continue an open
     * transaction.
     */
    ACKS_LEADER,
    /**
     * Requires all in-sync replicas to have the batches ({@code acks=all}). Transactional batches must continue an open
     * transaction.
     */
    ACKS_ALL,
    /**
     * Like {@link #ACKS_ALL}, but the batches may be the first ones of their transaction in this partition. The
     * transaction coordinator has just confirmed that the partition is part of the transaction. The caller must publish
     * the append before a marker of that transaction can be published.
     */
    VERIFIED,
    /**
     * Like {@link #VERIFIED}, for a producer whose epoch increases with each transaction. Its first sequence number in
     * the transaction must be 0 (KIP-890).
     */
    VERIFIED_V2,
    /** The batches are transaction markers, and the end of the transaction does not change the producer epoch. */
    MARKER,
    /** The batches are transaction markers that increase the producer epoch (KIP-890). */
    MARKER_V2,
    /** A follower has fetched the batches from its leader. They are appended unchanged and without checks. */
    COPY;

    /** Returns whether the append completes only when all in-sync replicas have the batches. */
    public boolean requiresAllReplicas() {
        return this != ACKS_LEADER && this != COPY;
    }

    /** Returns whether the batches have new records, and are neither markers nor copies. */
    public boolean addsRecords() {
        return this != MARKER && this != MARKER_V2 && this != COPY;
    }

    boolean isVerified() {
        return this == VERIFIED || this == VERIFIED_V2;
    }

    /** Returns the rule for {@code acks=all} or {@code acks=1}. */
    public static AppendRule ofAcks(boolean isAll) {
        return isAll ? ACKS_ALL : ACKS_LEADER;
    }
}
