package io.splashdam.worker;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.TargetState;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfos;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;
import org.apache.kafka.connect.util.FutureCallback;
import org.apache.kafka.connect.util.SharedTopicAdmin;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the stored connectors equal to those of a pipeline's file. It writes the config topic before the worker joins,
 * because the worker would otherwise copy records with the old settings for a moment. Offsets are kept.
 */
final class DeclaredConnectors implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DeclaredConnectors.class);

    /** As in the REST API. */
    private static final long VALIDATION_TIMEOUT_S = 90;

    private final List<PluginDefinition> declared;
    private final Herder herder;
    private @Nullable ConfigBackingStore store;

    DeclaredConnectors(
            List<PluginDefinition> declared, DistributedConfig config, Herder herder, SharedTopicAdmin topics) {
        this.declared = declared;
        this.herder = herder;
        if (!declared.isEmpty()) {
            Map<String, String> plain = new HashMap<>(config.originalsStrings());
            // A transactional producer would fence the leader of the other workers.
            plain.put(DistributedConfig.EXACTLY_ONCE_SOURCE_SUPPORT_CONFIG, "disabled");
            var opened =
                    new KafkaConfigBackingStore(Herder.json(), new DistributedConfig(plain), null, topics, "pipeline-");
            var type = ConfigBackingStore.UpdateListener.class;
            opened.setUpdateListener(type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (proxy, ignored, arguments) -> null)));
            opened.start();
            store = opened;
        }
    }

    private List<PluginDefinition> changed(ClusterConfigState stored) {
        return declared.stream()
                .filter(each -> !each.config().equals(stored.rawConnectorConfig(each.connector())))
                .toList();
    }

    /** Lets the plugins check the new and changed connectors, which usually includes a connection to their systems. */
    void validate() throws InterruptedException {
        for (PluginDefinition each : store == null ? declared : changed(store.snapshot())) {
            String problem = problemOf(each);
            if (!problem.isEmpty()) {
                throw new IllegalArgumentException(each + ": " + problem);
            }
        }
    }

    /** Returns what the plugin finds wrong with a connector, or an empty text. */
    String problemOf(PluginDefinition connector) throws InterruptedException {
        if (herder.connectorType(connector.config()).toString().equals(connector.isSource() ? "sink" : "source")) {
            return PluginDefinition.system(connector.config())
                    + " copies in the other direction; exchange source. and sink.";
        }
        var result = new FutureCallback<ConfigInfos>();
        herder.validateConnectorConfig(new HashMap<>(connector.config()), result, false);
        Map<String, List<String>> errors = new HashMap<>();
        try {
            result.get(VALIDATION_TIMEOUT_S, TimeUnit.SECONDS).configs().stream()
                    .map(ConfigInfo::configValue)
                    .filter(Objects::nonNull)
                    .forEach(value -> errors.computeIfAbsent(value.name(), any -> new ArrayList<>())
                            .addAll(value.errors()));
        } catch (ExecutionException e) {
            return PluginErrors.of(e);
        } catch (TimeoutException e) {
            throw new ConnectException(connector + " has not checked its settings within " + VALIDATION_TIMEOUT_S
                    + " s; check that its system responds");
        }
        PluginErrors.typos(connector.config().keySet(), errors.keySet())
                .forEach(typo -> log.warn("{}: {}", connector, typo));
        return PluginErrors.ofValidation(connector.config(), errors);
    }

    void store() {
        if (store == null) {
            return;
        }
        ClusterConfigState stored = store.snapshot();
        for (String name : stored.connectors()) {
            if (declared.stream().noneMatch(each -> each.connector().equals(name))) {
                log.warn(
                        "Removed connector {}, which the pipeline no longer declares. Its offsets are kept under that name",
                        name);
                store.removeConnectorConfig(name);
            } else if (stored.targetState(name) != TargetState.STARTED) {
                log.warn(
                        "Connector {} is {}; continue it with `splashdam connectors --resume`",
                        name,
                        stored.targetState(name));
            }
        }
        for (PluginDefinition each : changed(stored)) {
            if (stored.contains(each.connector())) {
                // Only this also removes the settings of its tasks.
                store.removeConnectorConfig(each.connector());
            }
            store.putConnectorConfig(each.connector(), each.config(), stored.targetState(each.connector()));
        }
        close();
    }

    @Override
    public void close() {
        if (store != null) {
            store.stop();
            store = null;
        }
    }
}
