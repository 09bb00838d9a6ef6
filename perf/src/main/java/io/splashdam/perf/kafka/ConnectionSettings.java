package io.splashdam.perf.kafka;

import io.splashdam.shell.ConnectOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Separates the settings that connect a client from those of producers and consumers. The file of a real application
 * can have both. Its {@code acks} would change only one side of a comparison, and the results would not say so.
 *
 * @param kept the settings for addresses and security, and unknown ones, which a plugin may need
 * @param ignored the names of all others, in alphabetical order
 */
public record ConnectionSettings(Map<String, String> kept, List<String> ignored) {
    /** Reads the settings of the options. */
    public static ConnectionSettings of(ConnectOptions connect) {
        Map<String, String> kept = new TreeMap<>();
        List<String> ignored = new ArrayList<>();
        new TreeMap<>(connect.clientConfig(Map.of())).forEach((key, value) -> {
            if (isOnlyForRecords(key)) {
                ignored.add(key);
            } else {
                kept.put(key, String.valueOf(value));
            }
        });
        return new ConnectionSettings(Map.copyOf(kept), List.copyOf(ignored));
    }

    private static boolean isOnlyForRecords(String key) {
        return !AdminClientConfig.configNames().contains(key)
                && (ProducerConfig.configNames().contains(key)
                        || ConsumerConfig.configNames().contains(key));
    }
}
