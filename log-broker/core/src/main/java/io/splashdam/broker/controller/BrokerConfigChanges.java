package io.splashdam.broker.controller;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.controller.Controller.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes dynamic broker settings. Checks each request before it is passed to the {@link Controller}. A broker is
 * identified by its id; an empty name means the default for all brokers. Thread-safe.
 */
public final class BrokerConfigChanges {
    private static final String ALL = "";

    private final Controller controller;
    private final DynamicBrokerConfig config;
    private final Supplier<ClusterImage> image;

    /**
     * Creates the front end for the settings of brokers.
     *
     * @param image returns the current metadata
     */
    public BrokerConfigChanges(Controller controller, DynamicBrokerConfig config, Supplier<ClusterImage> image) {
        this.controller = controller;
        this.config = config;
        this.image = image;
    }

    /** Returns a view that makes changes for a client, see {@link Controller#onBehalfOf}. */
    public BrokerConfigChanges onBehalfOf(Caller caller) {
        return new BrokerConfigChanges(controller.onBehalfOf(caller), config, image);
    }

    /** Applies the changes in their order. Other settings stay as they are. */
    public CompletableFuture<Outcome> alterConfigs(String broker, List<ConfigChange> changes, boolean validateOnly) {
        return change(broker, new ConfigUpdate(changes, current -> altered(current, changes)), validateOnly);
    }

    /** Replaces all dynamic settings of the broker by {@code configs}. */
    public CompletableFuture<Outcome> replaceConfigs(String broker, Map<String, String> configs, boolean validateOnly) {
        List<ConfigChange> changes = new ArrayList<>();
        configs.forEach((name, value) -> changes.add(new ConfigChange(ConfigChange.Op.SET, name, value)));
        return change(broker, ConfigUpdate.replacement(() -> altered(Map.of(), changes)), validateOnly);
    }

    /**
     * Returns the settings after the changes. In a cluster, any setting can be deleted: Apache Kafka's brokers may have
     * set it, and {@code kafka-reassign-partitions} deletes the throttles of all brokers after each reassignment.
     */
    private Map<String, String> altered(Map<String, String> current, List<ConfigChange> changes) {
        Map<String, String> result = new HashMap<>(current);
        for (ConfigChange change : changes) {
            if (change.op() == ConfigChange.Op.DELETE && image.get().isCluster()) {
                result.remove(change.name());
            } else {
                result = config.current().alterDynamicSettings(result, List.of(change));
            }
        }
        return result;
    }

    private CompletableFuture<Outcome> change(String broker, ConfigUpdate update, boolean validateOnly) {
        String badName = checkName(broker);
        if (badName != null) {
            return CompletableFuture.completedFuture(new Outcome(ErrorCode.INVALID_REQUEST, badName, null));
        }
        return controller.configureBroker(
                broker,
                new ConfigUpdate(update.changes(), current -> {
                    Map<String, String> changed = update.result().apply(current);
                    check(broker, changed);
                    return changed;
                }),
                validateOnly);
    }

    private @Nullable String checkName(String broker) {
        String here = String.valueOf(image.get().nodeId());
        return broker.equals(ALL) || broker.equals(here)
                ? null
                : "This is broker " + here + ", which cannot change the settings of broker '" + broker + "'.";
    }

    /**
     * Checks that the settings of each topic are still valid with the changed defaults.
     */
    private void check(String broker, Map<String, String> changed) {
        ClusterImage now = image.get();
        String here = String.valueOf(now.nodeId());
        BrokerConfig wouldBe = config.preview(
                broker.equals(ALL) ? changed : now.brokerConfigs(ALL),
                broker.equals(ALL) ? now.brokerConfigs(here) : changed);
        Map<String, String> added = new HashMap<>(changed);
        added.entrySet().removeAll(now.brokerConfigs(broker).entrySet());
        wouldBe.authentication().checkDynamic(added.keySet(), broker.equals(ALL));
        config.check(wouldBe);
        for (TopicImage topic : now.topics()) {
            TopicConfig.of(wouldBe, topic.configs());
        }
    }
}
