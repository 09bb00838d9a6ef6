package io.splashdam.broker.controller;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Changes the settings of consumer groups. Checks each request before it is passed to the {@link Controller}. As in
 * Kafka, a group can have settings before it exists and after it was deleted. Thread-safe.
 */
public final class GroupConfigChanges {
    /** The maximum length of a group id in records of {@code __consumer_offsets}. */
    private static final int MAX_ID_CHARS = 10_000;

    private final Controller controller;
    private final DynamicBrokerConfig config;
    private final MetadataMemory memory;
    private final Owner owner;

    /** Creates the front end for the settings of groups. */
    public GroupConfigChanges(Controller controller, DynamicBrokerConfig config, MetadataMemory memory) {
        this(controller, config, memory, Owner.NONE);
    }

    private GroupConfigChanges(Controller controller, DynamicBrokerConfig config, MetadataMemory memory, Owner owner) {
        this.controller = controller;
        this.config = config;
        this.memory = memory;
        this.owner = owner;
    }

    /** Returns a view that makes changes for a client, see {@link Controller#onBehalfOf}. */
    public GroupConfigChanges onBehalfOf(Caller caller) {
        return new GroupConfigChanges(controller.onBehalfOf(caller), config, memory, caller.owner());
    }

    /** Applies the changes in their order. Other settings stay as they are. */
    public CompletableFuture<Outcome> alterConfigs(String group, List<ConfigChange> changes, boolean validateOnly) {
        return change(group, changes, new ConfigUpdate(changes, own -> changed(own, changes)), validateOnly);
    }

    /** Replaces all settings of the group by {@code configs}. */
    public CompletableFuture<Outcome> replaceConfigs(String group, Map<String, String> configs, boolean validateOnly) {
        List<ConfigChange> changes = new ArrayList<>();
        configs.forEach((name, value) -> changes.add(new ConfigChange(ConfigChange.Op.SET, name, value)));
        return change(group, changes, ConfigUpdate.replacement(() -> changed(Map.of(), changes)), validateOnly);
    }

    private Map<String, String> changed(Map<String, String> own, List<ConfigChange> changes) {
        return config.current().group().changed(own, changes);
    }

    private CompletableFuture<Outcome> change(
            String group, List<ConfigChange> changes, ConfigUpdate update, boolean validateOnly) {
        if (group.isEmpty() || group.length() > MAX_ID_CHARS) {
            return CompletableFuture.completedFuture(new Outcome(
                    ErrorCode.INVALID_REQUEST,
                    group.isEmpty()
                            ? "The group id is missing. To change the default of all groups, change the broker's"
                                    + " group.consumer settings."
                            : "The group id is too long. The maximum is " + MAX_ID_CHARS + " characters.",
                    null));
        }
        return memory.changeGroup(group, owner, changes, () -> controller.configureGroup(group, update, validateOnly));
    }
}
