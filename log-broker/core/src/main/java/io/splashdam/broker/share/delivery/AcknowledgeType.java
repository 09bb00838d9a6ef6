package io.splashdam.broker.share.delivery;

/** Lists what a member can say about a record that it holds. The ordinals are the numbers in requests. */
public enum AcknowledgeType {
    /** The offset has no record. */
    GAP,

    /** The record was processed. */
    ACCEPT,

    /** The record should be delivered again. */
    RELEASE,

    /** The record cannot be processed, and should not be delivered again. */
    REJECT,

    /** The record is still being processed, so its lock begins again (KIP-1222). */
    RENEW
}
