package io.splashdam.broker.partition;

/**
 * Specifies the isolation level of a reader, as in Kafka's {@code isolation.level}. It limits which records are
 * visible.
 */
public enum IsolationLevel {
    /** Records up to the high watermark are visible. */
    READ_UNCOMMITTED,
    /** Records up to the last stable offset are visible, so none of an open transaction. */
    READ_COMMITTED,
    /** All flushed records are visible, also those above the high watermark. Only followers read at this level. */
    FOLLOWER
}
