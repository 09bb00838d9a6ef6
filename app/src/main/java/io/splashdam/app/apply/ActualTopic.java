package io.splashdam.app.apply;

import java.util.Map;

/**
 * A topic as it exists in the cluster.
 *
 * @param own settings that were set for this topic
 * @param effective all settings, including defaults and those inherited from the broker
 */
record ActualTopic(
        String name,
        boolean isInternal,
        int partitions,
        int replicationFactor,
        Map<String, String> own,
        Map<String, String> effective) {}
