package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Holds the current configuration of a running broker: the settings from its start, overridden by dynamic settings
 * (KIP-226). Any thread may read it. It is updated by the controller's thread.
 */
public final class DynamicBrokerConfig {
    private final BrokerConfig given;
    private final List<Consumer<BrokerConfig>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<BrokerConfig>> checks = new CopyOnWriteArrayList<>();
    private volatile BrokerConfig current;

    /** Creates the configuration with the settings from the start of the broker. */
    public DynamicBrokerConfig(BrokerConfig given) {
        this.given = given;
        this.current = given;
    }

    /**
     * Returns the current settings. The result is immutable, so callers that need several consistent values should call
     * this method once.
     */
    public BrokerConfig current() {
        return current;
    }

    /**
     * Returns the configuration that the given dynamic settings would result in, without applying them.
     *
     * @throws ConfigException if the settings contradict each other
     */
    public BrokerConfig preview(Map<String, String> clusterSettings, Map<String, String> perBrokerSettings) {
        return given.withDynamicSettings(clusterSettings, perBrokerSettings);
    }

    /**
     * Replaces the dynamic settings, and notifies the listeners.
     *
     * @throws ConfigException if the settings contradict each other
     */
    public void update(Map<String, String> clusterSettings, Map<String, String> perBrokerSettings) {
        BrokerConfig changed = preview(clusterSettings, perBrokerSettings);
        current = changed;
        listeners.forEach(listener -> listener.accept(changed));
    }

    /**
     * Adds a listener that is called after each change. It is called on the controller's thread, so it must not block.
     */
    public void addListener(Consumer<BrokerConfig> listener) {
        listeners.add(listener);
    }

    /** Returns the settings from the start of the broker. */
    public BrokerConfig initial() {
        return given;
    }

    /** Adds a check of requested changes, which throws a {@link ConfigException} to reject one. */
    public void addCheck(Consumer<BrokerConfig> check) {
        checks.add(check);
    }

    /**
     * Checks that the running components can apply a configuration.
     *
     * @throws ConfigException if one of them cannot
     */
    public void check(BrokerConfig requested) {
        checks.forEach(check -> check.accept(requested));
    }
}
