package io.splashdam.kraft.metadata;

import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.image.FeaturesImage;
import org.apache.kafka.metadata.VersionRange;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** Defines the levels of Kafka's features (KIP-584) that nodes support, and those of a new cluster. */
public final class FeatureLevels {
    private static final String SHARE_GROUPS = Feature.SHARE_VERSION.featureName();

    private FeatureLevels() {}

    /**
     * Returns the levels that a broker registers. They include the level for dead letter topics of share groups, because
     * a cluster of Kafka may have it without using it, and would reject the broker otherwise.
     */
    public static Map<String, VersionRange> ofBroker() {
        return new TreeMap<>(QuorumFeatures.defaultSupportedFeatureMap(false));
    }

    /** Returns the levels that a controller accepts. Dead letter topics cannot be enabled. */
    public static Map<String, VersionRange> ofController() {
        Map<String, VersionRange> features = ofBroker();
        features.put(SHARE_GROUPS, VersionRange.of(0, 1));
        return features;
    }

    /** Returns the first records of a new cluster. */
    public static BootstrapMetadata ofNewCluster() {
        return BootstrapMetadata.fromVersions(
                MetadataVersion.latestProduction(),
                Map.of(
                        Feature.ELIGIBLE_LEADER_REPLICAS_VERSION.featureName(),
                        (short) 1,
                        Feature.TRANSACTION_VERSION.featureName(),
                        (short) 2,
                        Feature.GROUP_VERSION.featureName(),
                        (short) 1,
                        Feature.STREAMS_VERSION.featureName(),
                        (short) 1,
                        SHARE_GROUPS,
                        (short) 1),
                "Splashdam");
    }

    /** Returns all finalized levels, including the two that Kafka keeps apart from the others. */
    public static Map<String, Short> finalized(FeaturesImage image, KRaftVersion kraftVersion) {
        Map<String, Short> levels = new TreeMap<>(image.finalizedVersions());
        image.metadataVersion().ifPresent(version -> levels.put(MetadataVersion.FEATURE_NAME, version.featureLevel()));
        levels.put(KRaftVersion.FEATURE_NAME, kraftVersion.featureLevel());
        return levels;
    }
}
