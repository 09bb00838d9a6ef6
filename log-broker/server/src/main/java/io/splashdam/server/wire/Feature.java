package io.splashdam.server.wire;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Features;
import io.splashdam.broker.cluster.TransactionVersion;
import org.jspecify.annotations.Nullable;

/**
 * Lists the supported features of Kafka and their levels (KIP-584). UpdateFeatures (key 57) sets the level of a feature
 * that has more than one.
 */
public enum Feature {
    /** Level 33 is 4.4-IV2, the metadata version of Kafka 4.4. Splashdam's own metadata log has no older format. */
    METADATA_VERSION("metadata.version", 33, 33),
    /** Level 1 is the consumer protocol (KIP-848), which clients with group.protocol=consumer require. */
    GROUP_VERSION("group.version", 1, 1),
    /** Level 1 is the streams protocol (KIP-1071), which Kafka Streams with group.protocol=streams requires. */
    STREAMS_VERSION("streams.version", 1, 1),
    /** Level 1 is share groups (KIP-932). Level 2, which adds dead letter topics, is not supported. */
    SHARE_VERSION(Features.SHARE_VERSION, 1, 1),

    /**
     * At level 2, the producer epoch is increased with each transaction, and Produce requests add partitions to the
     * transaction (KIP-890). Older clients work as before.
     */
    TRANSACTION_VERSION(TransactionVersion.FEATURE, TransactionVersion.MIN, TransactionVersion.MAX);

    private final String key;
    private final short minLevel;
    private final short maxLevel;

    Feature(String key, int lowest, int highest) {
        this.key = key;
        this.minLevel = (short) lowest;
        this.maxLevel = (short) highest;
    }

    /** Returns the feature with this name, or null if it is not supported. */
    public static @Nullable Feature of(String key) {
        for (Feature feature : values()) {
            if (feature.key.equals(key)) {
                return feature;
            }
        }
        return null;
    }

    /** Returns the feature's name in Kafka. */
    public String key() {
        return key;
    }

    /** Returns the lowest supported level. */
    public short minLevel() {
        return minLevel;
    }

    /** Returns the highest supported level. */
    public short maxLevel() {
        return maxLevel;
    }

    /** Returns whether there is only one supported level. */
    public boolean isFixed() {
        return minLevel == maxLevel;
    }

    /** Returns the finalized level, which is in effect now. */
    public short finalizedLevel(ClusterImage image) {
        if (this == TRANSACTION_VERSION) {
            return (short) image.features().transactionVersion();
        }
        return image.isCluster()
                ? image.features().levels().getOrDefault(key, 0).shortValue()
                : maxLevel;
    }
}
