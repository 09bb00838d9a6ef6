package io.splashdam.broker.config;

import java.util.Locale;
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
        return variable.substring((isBitnami(variable) ? BITNAMI_PREFIX : PREFIX).length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_");
    }
}
