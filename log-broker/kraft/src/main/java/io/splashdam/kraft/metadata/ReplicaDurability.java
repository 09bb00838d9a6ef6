package io.splashdam.kraft.metadata;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.log.Durability;
import java.util.Map;

/** Finds out whether a broker may acknowledge records that are not on its disk. */
public final class ReplicaDurability {
    private static final String KEY = "durability";

    private final String staticDefault;

    /** Creates the check for a broker that was started with these settings. */
    public ReplicaDurability(BrokerConfig config) {
        staticDefault =
                TopicConfig.of(config, Map.of()).toLogConfig().durability() == Durability.FSYNC ? "fsync" : "os";
    }

    /** Returns whether all replicas that an image assigns to the broker have {@code durability=fsync}. */
    public boolean isAllForced(ClusterImage image) {
        String clusterDefault = image.brokerConfigs("").getOrDefault(KEY, staticDefault);
        String brokerDefault =
                image.brokerConfigs(String.valueOf(image.nodeId())).getOrDefault(KEY, clusterDefault);
        return image.topics().stream()
                .filter(topic ->
                        !topic.configs().getOrDefault(KEY, brokerDefault).equals("fsync"))
                .flatMap(topic -> topic.assignment().stream())
                .noneMatch(partition -> partition.replicas().contains(image.nodeId()));
    }
}
