package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Creates warnings about settings of Apache Kafka that this broker does not apply. */
final class KafkaConfigWarnings {
    private KafkaConfigWarnings() {}

    /**
     * Returns one warning for all settings without effect. A single node gets another for each controller listener,
     * and one if the configuration refers to ZooKeeper.
     *
     * @param foreign the accepted keys of Kafka that are not settings of this broker, in the order in which they are
     *     listed
     */
    static List<String> of(Map<String, String> foreign, Listeners listeners) {
        List<String> notes = new ArrayList<>();
        boolean isSingleNode = Roles.of(foreign) == Roles.SINGLE_NODE;
        String withoutEffect = foreign.keySet().stream()
                .filter(KafkaKeys::isWithoutEffect)
                .filter(key -> isSingleNode
                        || !List.of(Roles.VOTERS, Roles.BOOTSTRAP_SERVERS).contains(key))
                .collect(Collectors.joining(", "));
        if (!withoutEffect.isEmpty()) {
            notes.add("these Kafka settings have no effect: " + withoutEffect);
        }
        if (!isSingleNode) {
            return notes;
        }
        for (Endpoint controller : listeners.controllers()) {
            notes.add(controller + " is not opened: this broker is its own controller");
        }
        String zooKeeper = foreign.getOrDefault("zookeeper.connect", "").strip();
        if (!zooKeeper.isEmpty() && Roles.list(foreign, Roles.KEY).isEmpty()) {
            notes.add("this broker runs alone, and does not join the cluster of zookeeper.connect=" + zooKeeper);
        }
        return notes;
    }
}
