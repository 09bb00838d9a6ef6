package io.splashdam.broker.config;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates the environment variables of Kafka's container images to settings. In {@code apache/kafka} and {@code
 * confluentinc/cp-kafka}, {@code KAFKA_ADVERTISED_LISTENERS} sets {@code advertised.listeners}. In {@code
 * bitnami/kafka}, the variable is {@code KAFKA_CFG_ADVERTISED_LISTENERS}.
 */
final class KafkaEnvironment {
    private static final String PREFIX = "KAFKA_";
    private static final String BITNAMI_PREFIX = "KAFKA_CFG_";

    /**
     * Variables that only exist for a broker. Others, such as {@code KAFKA_HOME}, {@code KAFKA_OPTS} or {@code
     * KAFKA_SASL_MECHANISM}, are also used by programs that have nothing to do with this broker.
     */
    private static final Set<String> BROKER_VARIABLES =
            Set.of("KAFKA_PROCESS_ROLES", "KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS");

    /** The directory in which the images expect the files that the following variables name. */
    private static final Path SECRETS = Path.of("/etc/kafka/secrets");

    private static final Map<String, String> STORE_FILES = Map.of(
            "KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.location",
            "KAFKA_SSL_TRUSTSTORE_FILENAME", "ssl.truststore.location");

    private static final Map<String, String> PASSWORD_FILES = Map.of(
            "KAFKA_SSL_KEYSTORE_CREDENTIALS", "ssl.keystore.password",
            "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password",
            "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "ssl.truststore.password");

    private KafkaEnvironment() {}

    /** Returns whether the variables configure a broker. Otherwise none of them is read. */
    static boolean describesBroker(Set<String> variables) {
        return variables.stream().anyMatch(name -> BROKER_VARIABLES.contains(name) || name.startsWith(BITNAMI_PREFIX));
    }

    /** Returns whether the variable has the prefix of the bitnami image, which ignores variables without it. */
    static boolean isBitnami(String variable) {
        return variable.startsWith(BITNAMI_PREFIX);
    }

    /**
     * Returns the key for a variable, or null if the variable does not begin with {@code KAFKA_}. The key may be
     * unknown.
     */
    static @Nullable String key(String variable) {
        if (!variable.startsWith(PREFIX)) {
            return null;
        }
        String fromFile = STORE_FILES.getOrDefault(variable, PASSWORD_FILES.get(variable));
        if (fromFile != null) {
            return fromFile;
        }
        return variable.substring((isBitnami(variable) ? BITNAMI_PREFIX : PREFIX).length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_");
    }

    /** Returns the value of the setting. It differs from that of the variable if the variable names a file. */
    static String value(String variable, String value) {
        if (value.isEmpty()) {
            return value;
        }
        if (PASSWORD_FILES.containsKey(variable)) {
            Path file = SECRETS.resolve(value);
            return "${directory:" + file.getParent() + ":" + file.getFileName() + "}";
        }
        return STORE_FILES.containsKey(variable) ? SECRETS.resolve(value).toString() : value;
    }
}
