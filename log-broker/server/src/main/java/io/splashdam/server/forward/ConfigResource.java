package io.splashdam.server.forward;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A topic, broker or group that has settings.
 *
 * @param type the code of the resource type in the protocol
 * @param settings returns the resource's own settings in an image
 * @param errorIfInvalid the error that Kafka returns for invalid settings of this type
 */
record ConfigResource(
        byte type, String name, Function<ClusterImage, Map<String, String>> settings, ErrorCode errorIfInvalid) {
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte GROUP = 32;

    static ConfigResource topic(String name) {
        return new ConfigResource(TOPIC, name, image -> settingsOf(image.topic(name)), ErrorCode.INVALID_CONFIG);
    }

    static ConfigResource broker(String name) {
        return new ConfigResource(BROKER, name, image -> image.brokerConfigs(name), ErrorCode.INVALID_REQUEST);
    }

    static ConfigResource group(String name) {
        return new ConfigResource(GROUP, name, image -> image.groupConfigs(name), ErrorCode.INVALID_CONFIG);
    }

    private static Map<String, String> settingsOf(@Nullable TopicImage topic) {
        return topic == null ? Map.of() : topic.configs();
    }
}
