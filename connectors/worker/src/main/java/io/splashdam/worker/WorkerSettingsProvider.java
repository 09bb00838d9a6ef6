package io.splashdam.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.connect.runtime.WorkerConfig;

/** Replaces {@code ${worker:bootstrap.servers}} and the like, for plugins that create Kafka clients of their own. */
public final class WorkerSettingsProvider implements ConfigProvider {
    private static final String PROVIDERS = WorkerConfig.CONFIG_PROVIDERS_CONFIG;

    private final Map<String, String> settings = new HashMap<>();

    /** Enables this provider, and those for the environment and for files unless the settings name their own. */
    static void addTo(Map<String, String> worker) {
        Map.copyOf(worker).forEach((key, value) -> {
            if (key.matches("bootstrap\\.servers|(security|sasl|ssl)\\..*")) {
                worker.put(PROVIDERS + ".worker.param." + key, value);
            }
        });
        if (worker.putIfAbsent(PROVIDERS, "env,file") == null) {
            worker.put(PROVIDERS + ".env.class", EnvVarConfigProvider.class.getName());
            worker.put(PROVIDERS + ".file.class", FileConfigProvider.class.getName());
        }
        worker.merge(PROVIDERS, "worker", (given, own) -> given.isBlank() ? own : given + "," + own);
        worker.put(PROVIDERS + ".worker.class", WorkerSettingsProvider.class.getName());
    }

    @Override
    public void configure(Map<String, ?> parameters) {
        parameters.forEach((key, value) -> settings.put(key, String.valueOf(value)));
    }

    @Override
    public ConfigData get(String path) {
        return new ConfigData(Map.copyOf(settings));
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        return get(path);
    }

    @Override
    public void close() {}
}
