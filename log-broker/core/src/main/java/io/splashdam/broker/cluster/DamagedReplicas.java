package io.splashdam.broker.cluster;

/** Defines how a broker names its damaged replicas in a DescribeLogDirs response. Kafka's clients ignore it. */
public final class DamagedReplicas {

    /** The tagged field that a partition has while its log is damaged. It has no content. */
    public static final int TAG = 21_320;

    private DamagedReplicas() {}
}
