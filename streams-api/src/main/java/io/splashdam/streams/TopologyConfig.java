package io.splashdam.streams;

import org.apache.kafka.common.config.AbstractConfig;

/**
 * Holds the settings that are passed to a {@link StreamsBuilder} or a {@link Topology}. They have no effect on the
 * topology; it runs with the settings of its application. Immutable.
 */
public final class TopologyConfig extends AbstractConfig {
    /** The settings of the application. */
    public final StreamsConfig applicationConfigs;

    /** Creates the settings of a topology from those of its application. */
    public TopologyConfig(StreamsConfig configs) {
        super(StreamsConfig.configDef(), configs.originals(), false);
        applicationConfigs = configs;
    }
}
