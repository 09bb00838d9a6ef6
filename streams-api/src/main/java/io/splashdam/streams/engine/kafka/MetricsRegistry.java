package io.splashdam.streams.engine.kafka;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.utils.Time;

/** Creates the registry of an application's metrics from the settings that Kafka's clients have for theirs. */
public final class MetricsRegistry {
    private static final String REPORTERS = CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG;
    private static final String SAMPLES = CommonClientConfigs.METRICS_NUM_SAMPLES_CONFIG;
    private static final String WINDOW = CommonClientConfigs.METRICS_SAMPLE_WINDOW_MS_CONFIG;
    private static final String LEVEL = CommonClientConfigs.METRICS_RECORDING_LEVEL_CONFIG;

    private MetricsRegistry() {}

    /** Creates a registry and its reporters. It must be closed. */
    public static Metrics create(String clientId, Map<String, Object> settings) {
        ConfigDef definition = new ConfigDef()
                .define(REPORTERS, Type.LIST, JmxReporter.class.getName(), Importance.LOW, "")
                .define(SAMPLES, Type.INT, 2, Importance.LOW, "")
                .define(WINDOW, Type.LONG, 30_000, Importance.LOW, "")
                .define(LEVEL, Type.STRING, Sensor.RecordingLevel.INFO.name(), Importance.LOW, "");
        AbstractConfig config = new AbstractConfig(definition, settings, false);
        List<MetricsReporter> reporters = config.getConfiguredInstances(
                REPORTERS, MetricsReporter.class, Map.of(CommonClientConfigs.CLIENT_ID_CONFIG, clientId));
        return new Metrics(
                new MetricConfig()
                        .samples(config.getInt(SAMPLES))
                        .timeWindow(config.getLong(WINDOW), TimeUnit.MILLISECONDS)
                        .recordLevel(Sensor.RecordingLevel.forName(config.getString(LEVEL))),
                reporters,
                Time.SYSTEM,
                new KafkaMetricsContext(
                        "kafka.streams", config.originalsWithPrefix(CommonClientConfigs.METRICS_CONTEXT_PREFIX)));
    }
}
