package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Settings;
import java.util.List;
import java.util.Map;

/** Defines what a node does, as {@code process.roles} and the addresses of the quorum say. */
enum Roles {
    /** The node does not belong to a cluster. */
    SINGLE_NODE,
    BROKER,
    CONTROLLER,
    BROKER_AND_CONTROLLER;

    static final String KEY = "process.roles";
    static final String VOTERS = "controller.quorum.voters";
    static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";
    static final String LISTENER_NAMES = "controller.listener.names";

    /** The value of {@link #KEY} with which even a single voter is a cluster. Kafka does not accept it. */
    static final String BY_QUORUM = "";

    /**
     * Evaluates the settings.
     *
     * @param foreign the given settings of Kafka that are not defined in {@link BrokerSettings}
     */
    static Roles of(Map<String, String> foreign) {
        List<String> roles = list(foreign, KEY);
        if (!List.of("broker", "controller").containsAll(roles)) {
            throw new ConfigException(KEY, String.join(",", roles), "expected broker, controller or broker,controller");
        }
        if (roles.contains("controller") && !roles.contains("broker")) {
            return CONTROLLER;
        }
        int voters = list(foreign, VOTERS).size();
        int addresses = Math.max(voters, list(foreign, BOOTSTRAP_SERVERS).size());
        if (addresses == 0) {
            return SINGLE_NODE;
        }
        if (roles.isEmpty() ? voters == 0 : !roles.contains("controller")) {
            return BROKER;
        }
        // Kafka requires a quorum and a controller listener even for one node, so its files for one node contain both.
        boolean isKafkasFile = foreign.containsKey(LISTENER_NAMES) && !BY_QUORUM.equals(foreign.get(KEY));
        return addresses == 1 && isKafkasFile ? SINGLE_NODE : BROKER_AND_CONTROLLER;
    }

    /** Returns the elements of a setting that is a list. */
    static List<String> list(Map<String, String> foreign, String key) {
        return Settings.elements(foreign.getOrDefault(key, "").strip().replace(" ", ""));
    }
}
