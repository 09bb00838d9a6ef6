package io.splashdam.broker.cluster;

/**
 * Defines the feature {@code transaction.version}, which defines the version of the transaction protocol that clients
 * use. The broker supports both versions at any level.
 */
public final class TransactionVersion {
    /** The name of the feature. */
    public static final String FEATURE = "transaction.version";

    /**
     * The first version of the transaction protocol. Level 1 only changes the record format of {@code
     * __transaction_state} in Kafka, so it is the same as level 0 here.
     */
    public static final int MIN = 0;

    /**
     * The second version (KIP-890): the producer epoch increases with each transaction, and producing to a partition
     * adds it to the transaction.
     */
    public static final int VERSION_2 = 2;

    /** The highest supported level. */
    public static final int MAX = VERSION_2;

    static final int DEFAULT = VERSION_2;

    private TransactionVersion() {}
}
