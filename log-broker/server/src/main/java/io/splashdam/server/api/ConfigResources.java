package io.splashdam.server.api;

/** The types of resources that have configs, with the codes that the protocol uses. */
final class ConfigResources {
    static final byte TOPIC = 2;
    static final byte BROKER = 4;
    static final byte BROKER_LOGGER = 8;
    static final byte CLIENT_METRICS = 16;
    static final byte GROUP = 32;

    private ConfigResources() {}

    static String unsupported(byte type) {
        return "Splashdam does not support configs of resource type " + type
                + ", only those of topics (2), brokers (4) and groups (32).";
    }
}
