package io.splashdam.streams.engine.kafka;

import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Recognizes the settings of an application that are for Kafka's clients, with or without a prefix. Thread-safe. */
public final class ClientSettingNames {
    private static final Pattern PREFIX =
            Pattern.compile("^((main\\.|restore\\.|global\\.)?consumer|producer|admin)\\.");

    /** The settings that {@link ClientSettings} replaces or removes. */
    private static final Set<String> FIXED = Set.of(
            "allow.auto.create.topics",
            "enable.auto.commit",
            "group.id",
            "group.protocol",
            "key.deserializer",
            "key.serializer",
            "partition.assignment.strategy",
            "transactional.id",
            "value.deserializer",
            "value.serializer");

    private static final Set<String> FIXED_BY_TRANSACTIONS = Set.of("acks", "enable.idempotence", "isolation.level");

    private ClientSettingNames() {}

    /** Returns true if a client that receives the setting defines it. */
    public static boolean has(String name) {
        String plain = withoutPrefix(name);
        String prefix = name.substring(0, name.length() - plain.length());
        return ("admin.".startsWith(prefix) && AdminClientConfig.configNames().contains(plain))
                || ("producer.".startsWith(prefix)
                        && ProducerConfig.configNames().contains(plain))
                || ((prefix.isEmpty() || prefix.endsWith("consumer."))
                        && ConsumerConfig.configNames().contains(plain));
    }

    /** Returns true if the engine ignores the user's value. */
    public static boolean isFixed(String name, boolean isExactlyOnce) {
        String plain = withoutPrefix(name);
        return FIXED.contains(plain)
                || (isExactlyOnce && FIXED_BY_TRANSACTIONS.contains(plain))
                || ClientSettings.IGNORED.contains(name)
                || name.matches("(restore|global)\\.consumer\\.auto\\.offset\\.reset");
    }

    private static String withoutPrefix(String name) {
        return PREFIX.matcher(name).replaceFirst("");
    }
}
