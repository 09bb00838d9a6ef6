package io.splashdam.worker;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.plugin.Secrets;
import jakarta.ws.rs.core.Response;
import java.io.PrintStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.json.JsonConverterConfig;
import org.apache.kafka.connect.runtime.SessionKey;
import org.apache.kafka.connect.runtime.TargetState;
import org.apache.kafka.connect.runtime.TaskStatus;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.InternalRequestSignature;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfos;
import org.apache.kafka.connect.runtime.rest.entities.ConfigValueInfo;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;
import org.apache.kafka.connect.storage.KafkaOffsetBackingStore;
import org.apache.kafka.connect.storage.KafkaStatusBackingStore;
import org.apache.kafka.connect.storage.OffsetBackingStore;
import org.apache.kafka.connect.storage.OffsetStorageReaderImpl;
import org.apache.kafka.connect.storage.StatusBackingStore;
import org.apache.kafka.connect.util.Callback;
import org.apache.kafka.connect.util.ConnectUtils;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.apache.kafka.connect.util.SharedTopicAdmin;
import org.jspecify.annotations.Nullable;

/** Adds to Kafka's herder a listener for failures, and access to its stores. Thread-safe. */
final class Herder extends DistributedHerder {
    private final PluginWorker.Context context;
    private final OffsetBackingStore offsets;
    private final Set<ConnectorTaskId> startedTasks = ConcurrentHashMap.newKeySet();
    private final Set<String> endedSources = ConcurrentHashMap.newKeySet();

    private record Stores(ConfigBackingStore configs, OffsetBackingStore offsets, StatusBackingStore statuses) {}

    private Herder(
            DistributedConfig config,
            Worker worker,
            Stores stores,
            URI url,
            ConnectorClientConfigOverridePolicy policy,
            PluginWorker.Context context) {
        super(
                config,
                Time.SYSTEM,
                worker,
                config.kafkaClusterId(),
                stores.statuses,
                stores.configs,
                url.toString(),
                new RestClient(config),
                policy,
                List.of());
        this.offsets = stores.offsets;
        this.context = context;
    }

    static Herder create(
            DistributedConfig config, Plugins plugins, SharedTopicAdmin topics, URI url, PluginWorker.Context context) {
        String clients = ConnectUtils.clientIdBase(config);
        var policy = plugins.newPlugin(
                config.getString(WorkerConfig.CONNECTOR_CLIENT_POLICY_CLASS_CONFIG),
                config,
                ConnectorClientConfigOverridePolicy.class);
        var offsets = new KafkaOffsetBackingStore(topics, () -> clients, json());
        offsets.configure(config);
        Worker worker = new Worker(url.getHost() + ":" + url.getPort(), Time.SYSTEM, plugins, config, offsets, policy);
        var statuses = new KafkaStatusBackingStore(Time.SYSTEM, json(), topics, clients);
        statuses.configure(config);
        var configs = new KafkaConfigBackingStore(
                json(), config, new SecretCollector(worker, context.secrets()), topics, clients);
        return new Herder(config, worker, new Stores(configs, offsets, statuses), url, policy, context);
    }

    /** Sees the stored settings of connectors when their placeholders have been replaced, and before a plugin does. */
    private static final class SecretCollector extends WorkerConfigTransformer {
        private final WorkerConfigTransformer providers;
        private final Secrets secrets;

        SecretCollector(Worker worker, Secrets secrets) {
            super(worker, Map.of());
            this.providers = worker.configTransformer();
            this.secrets = secrets;
        }

        @Override
        public Map<String, String> transform(String connector, Map<String, String> config) {
            Map<String, String> resolved = providers.transform(connector, config);
            Optional.ofNullable(resolved).ifPresent(secrets::add);
            return resolved;
        }
    }

    /** Returns the format of the worker's own topics. */
    static Converter json() {
        var converter = new JsonConverter();
        converter.configure(Map.of(JsonConverterConfig.SCHEMAS_ENABLE_CONFIG, false), false);
        return converter;
    }

    String workerId() {
        return worker.workerId();
    }

    ClusterConfigState configs() {
        return configBackingStore.snapshot();
    }

    /** Returns the committed offsets of a source by its partitions. Blocks while a transaction on them is open. */
    Map<Map<String, Object>, Map<String, Object>> offsetsOf(String source) {
        try (var reader = new OffsetStorageReaderImpl(offsets, source, json(), json())) {
            return reader.offsets(List.copyOf(offsets.connectorPartitions(source)));
        }
    }

    /** Returns true if a connector has tasks, and all of them have started. */
    boolean isRunning(String connector) {
        List<ConnectorTaskId> tasks = configs().tasks(connector);
        return !tasks.isEmpty() && tasks.stream().allMatch(this::isRunning);
    }

    /** The stored status of a task that starts here can be that of an earlier process. */
    private boolean isRunning(ConnectorTaskId task) {
        if (worker.taskIds().contains(task)) {
            return startedTasks.contains(task);
        }
        TaskStatus status = statusBackingStore.get(task);
        return status != null
                && status.state() == TaskStatus.State.RUNNING
                && !status.workerId().equals(workerId());
    }

    /**
     * Commits and stops the tasks of a source in this worker, and pauses those that come here later. Nothing of this is
     * stored: the next run starts the source as usual, and other workers that wait for its end still see it running.
     */
    void end(String source) {
        endedSources.add(source);
        worker.stopAndAwaitTasks(worker.taskIds().stream()
                .filter(task -> task.connector().equals(source))
                .toList());
    }

    @Override
    public void validateConnectorConfig(Map<String, String> config, Callback<ConfigInfos> callback, boolean isLogged) {
        try {
            context.secrets().add(worker.configTransformer().transform(config));
        } catch (RuntimeException e) {
            callback.onCompletion(e, null);
            return;
        }
        super.validateConnectorConfig(
                config,
                callback.chainStaging((failure, result) -> {
                    if (failure == null) {
                        callback.onCompletion(null, withoutSecrets(result));
                    } else {
                        String trace = context.secrets().hide(failure);
                        callback.onCompletion(
                                trace.equals(Utils.stackTrace(failure))
                                        ? failure
                                        : new BadRequestException(PluginErrors.of(trace)),
                                null);
                    }
                }),
                isLogged);
    }

    /** A validation quotes the values of placeholders, which only the worker can recognize. */
    private ConfigInfos withoutSecrets(ConfigInfos validation) {
        return new ConfigInfos(
                validation.name(),
                validation.errorCount(),
                validation.groups(),
                validation.configs().stream()
                        .map(each -> each.configValue() == null
                                ? each
                                : new ConfigInfo(each.configKey(), withoutSecrets(each.configValue())))
                        .toList());
    }

    private ConfigValueInfo withoutSecrets(ConfigValueInfo setting) {
        Secrets secrets = context.secrets();
        return new ConfigValueInfo(
                setting.name(),
                setting.value() == null ? null : secrets.hide(setting.value()),
                setting.recommendedValues(),
                setting.errors().stream()
                        .map(error -> secrets.hide(String.valueOf(error)))
                        .toList(),
                setting.visible());
    }

    @Override
    public void onStartup(ConnectorTaskId task) {
        Map<String, String> config = configs().connectorConfig(task.connector());
        if (config != null && PluginDefinition.isIceberg(config)) {
            IcebergCoordinator.setFirstOffsets(worker.config().originals(), config);
        }
        if (endedSources.contains(task.connector())) {
            // The task has not polled yet.
            worker.setTargetState(task.connector(), TargetState.PAUSED, (failure, state) -> {});
        }
        startedTasks.add(task);
        super.onStartup(task);
    }

    @Override
    public void onPause(ConnectorTaskId task) {
        if (!endedSources.contains(task.connector())) {
            super.onPause(task);
        }
    }

    @Override
    public void onShutdown(ConnectorTaskId task) {
        startedTasks.remove(task);
        if (!endedSources.contains(task.connector())) {
            super.onShutdown(task);
        }
    }

    /** Kafka stops checking signatures when anyone joins the group with an older protocol. */
    void requireSignature(@Nullable InternalRequestSignature signature) {
        SessionKey key = configs().sessionKey();
        if (signature == null || key == null || !signature.isValid(key.key())) {
            throw new ConnectRestException(
                    Response.Status.FORBIDDEN, "Expected the signature of a worker with connect.protocol=sessioned");
        }
    }

    @Override
    public void onFailure(String connector, Throwable cause) {
        super.onFailure(connector, withoutSecrets(cause));
        context.listener().onConnectorFailure(connector, cause);
    }

    @Override
    public void onFailure(ConnectorTaskId task, Throwable cause) {
        startedTasks.remove(task);
        super.onFailure(task, withoutSecrets(cause));
        context.listener().onConnectorFailure(task.connector(), cause);
    }

    /** The stack trace goes into the status topic, and from there to all tools. */
    @SuppressWarnings("serial")
    private Throwable withoutSecrets(Throwable cause) {
        return new Throwable() {
            @Override
            public void printStackTrace(PrintStream out) {
                out.print(context.secrets().hide(cause));
            }
        };
    }
}
