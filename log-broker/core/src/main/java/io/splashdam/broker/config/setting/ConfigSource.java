package io.splashdam.broker.config.setting;

/** Identifies the level at which a setting was set, with its id in DescribeConfigs (API key 32). */
public enum ConfigSource {
    /** Set for the topic. */
    DYNAMIC_TOPIC(1),
    /** Set for this broker at runtime. */
    DYNAMIC_BROKER(2),
    /** Set for all brokers at runtime. */
    DYNAMIC_DEFAULT_BROKER(3),
    /** Set when this broker was started, by a file, an environment variable or {@code --set}. */
    STATIC_BROKER(4),
    /** Not set, so that the default applies. */
    DEFAULT(5),
    /** The level of a logger. */
    DYNAMIC_BROKER_LOGGER(6),
    /** Set for the consumer group. */
    GROUP(8);

    private final byte id;

    ConfigSource(int id) {
        this.id = (byte) id;
    }

    /** Returns the id in the protocol. */
    public byte id() {
        return id;
    }
}
