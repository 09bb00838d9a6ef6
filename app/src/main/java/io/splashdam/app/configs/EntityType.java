package io.splashdam.app.configs;

import io.splashdam.shell.CommandFailure;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/** The types of entities that have settings, by the plural names that Kafka's tools use. */
enum EntityType {
    TOPICS("topics", ConfigResource.Type.TOPIC),
    BROKERS("brokers", ConfigResource.Type.BROKER),
    GROUPS("groups", ConfigResource.Type.GROUP),
    BROKER_LOGGERS("broker-loggers", ConfigResource.Type.BROKER_LOGGER),
    CLIENT_METRICS("client-metrics", ConfigResource.Type.CLIENT_METRICS);

    private final String word;
    private final ConfigResource.Type type;

    EntityType(String word, ConfigResource.Type type) {
        this.word = word;
        this.type = type;
    }

    static EntityType parse(String word) {
        if (List.of("users", "clients", "ips").contains(word)) {
            throw CommandFailure.usage(
                    "--entity-type " + word + " has other commands", "use `splashdam quotas` or `splashdam users`");
        }
        List<String> words = Arrays.stream(values()).map(e -> e.word).toList();
        return Arrays.stream(values())
                .filter(e -> e.word.equals(word))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage(
                        "--entity-type " + word + " is unknown", "expected one of " + String.join(", ", words)));
    }

    String singular() {
        return word.endsWith("s") && this != CLIENT_METRICS ? word.substring(0, word.length() - 1) : word;
    }

    /** Returns the entity of this type with the given name. An empty name means the defaults of all brokers. */
    ConfigResource resource(String name) {
        return new ConfigResource(type, name);
    }
}
