package io.splashdam.streams;

import io.splashdam.streams.engine.kafka.ClientConfigs;
import io.splashdam.streams.engine.settings.SettingDefinitions;
import io.splashdam.streams.engine.settings.SettingRules;
import io.splashdam.streams.engine.stores.QuerySettings;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.processor.TimestampExtractor;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serde;

/**
 * Holds the settings of a {@link KafkaStreams} application with their types and defaults. Immutable.
 *
 * <pre>{@code
 * StreamsConfig config = StreamsConfig.of("word-count")
 *         .with("state.dir", Path.of("state"))
 *         .with("default.value.serde", Serdes.String());
 * }</pre>
 *
 * <p>The names are those of Kafka Streams and of Kafka's clients; docs/reference/streams-settings.md lists them, and those that
 * Splashdam adds. Except in the artifact that replaces Kafka Streams, sizes may have a unit ({@code 64mb}), and a serde
 * or a handler may stand in place of its class. All threads share such an object.
 */
public class StreamsConfig extends AbstractConfig implements SettingNames {
    private static final ConfigDef TYPES = SettingDefinitions.ofProfile();

    /**
     * Parses settings.
     *
     * @throws ConfigException if {@code application.id} is missing, or a value is invalid. The artifact that replaces
     *     Kafka Streams also requires {@code bootstrap.servers}
     */
    public StreamsConfig(Map<?, ?> settings) {
        this(settings, false);
    }

    /** Parses settings, and logs them if {@code doLog} is true. */
    protected StreamsConfig(Map<?, ?> settings, boolean doLog) {
        super(TYPES, flattened(settings), doLog);
        SettingRules.check(this);
    }

    /** Includes the defaults of {@link Properties}, leaves out nulls, and turns a path into text. */
    static Map<String, Object> flattened(Map<?, ?> settings) {
        Map<String, Object> all = new HashMap<>();
        if (settings instanceof Properties properties) {
            properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
        }
        settings.forEach((name, value) -> all.put(name.toString(), value));
        all.values().removeIf(Objects::isNull);
        all.computeIfPresent(STATE_DIR_CONFIG, (name, value) -> value instanceof Path path ? path.toString() : value);
        return all;
    }

    /** Returns the default settings of an application. Kafka Streams does not have this method. */
    public static StreamsConfig of(String applicationId) {
        return new StreamsConfig(Map.of(APPLICATION_ID_CONFIG, applicationId));
    }

    /**
     * Returns a copy in which a setting has another value. Kafka Streams does not have this method.
     *
     * @throws ConfigException if the value is invalid
     */
    public StreamsConfig with(String name, Object value) {
        Map<String, Object> changed = new HashMap<>(originals());
        changed.put(name, value);
        return new StreamsConfig(changed);
    }

    /** Returns {@code application.id}. Kafka Streams does not have this method. */
    public String applicationId() {
        return getString(APPLICATION_ID_CONFIG);
    }

    @Override
    protected Map<String, Object> postProcessParsedConfig(Map<String, Object> parsedValues) {
        Map<String, Object> changed = new HashMap<>();
        if (EXACTLY_ONCE_V2.equals(parsedValues.get(PROCESSING_GUARANTEE_CONFIG))
                && !originals().containsKey(COMMIT_INTERVAL_MS_CONFIG)) {
            changed.put(COMMIT_INTERVAL_MS_CONFIG, Profile.EXACTLY_ONCE_COMMIT_INTERVAL_MS);
        }
        if (originals().containsKey(RECONNECT_BACKOFF_MS_CONFIG)
                && !originals().containsKey(RECONNECT_BACKOFF_MAX_MS_CONFIG)) {
            changed.put(RECONNECT_BACKOFF_MAX_MS_CONFIG, parsedValues.get(RECONNECT_BACKOFF_MS_CONFIG));
        }
        return changed;
    }

    /** Prints the definitions of all settings as HTML. */
    public static void main(String[] arguments) {
        System.out.println(TYPES.toHtml(4, name -> "streamsconfigs_" + name));
    }

    /**
     * Returns the optimizations that a value of {@code topology.optimization} selects.
     *
     * @throws ConfigException if the value is invalid
     */
    public static Set<String> verifyTopologyOptimizationConfigs(String config) {
        return SettingRules.optimizations(config);
    }

    /** Returns a copy of the definitions of all settings. */
    public static ConfigDef configDef() {
        return new ConfigDef(TYPES);
    }

    /** Returns the name of a setting for all consumers. */
    public static String consumerPrefix(String name) {
        return CONSUMER_PREFIX + name;
    }

    /** Returns the name of a setting for the consumers of the source topics. */
    public static String mainConsumerPrefix(String name) {
        return MAIN_CONSUMER_PREFIX + name;
    }

    /** Returns the name of a setting for the consumers that restore stores. */
    public static String restoreConsumerPrefix(String name) {
        return RESTORE_CONSUMER_PREFIX + name;
    }

    /** Returns the name of a setting for the consumer that fills global stores. */
    public static String globalConsumerPrefix(String name) {
        return GLOBAL_CONSUMER_PREFIX + name;
    }

    /** Returns the name of a setting for the tags of this instance. */
    public static String clientTagPrefix(String name) {
        return CLIENT_TAG_PREFIX + name;
    }

    /** Returns the name of a setting for the producers. */
    public static String producerPrefix(String name) {
        return PRODUCER_PREFIX + name;
    }

    /** Returns the name of a setting for the admin client. */
    public static String adminClientPrefix(String name) {
        return ADMIN_CLIENT_PREFIX + name;
    }

    /** Returns the name of a setting for changelogs and repartition topics. */
    public static String topicPrefix(String name) {
        return TOPIC_PREFIX + name;
    }

    /**
     * Creates and configures the default serde for keys.
     *
     * @throws ConfigException if there is none
     */
    public Serde<?> defaultKeySerde() {
        return serde(DEFAULT_KEY_SERDE_CLASS_CONFIG, true);
    }

    /**
     * Creates and configures the default serde for values.
     *
     * @throws ConfigException if there is none
     */
    public Serde<?> defaultValueSerde() {
        return serde(DEFAULT_VALUE_SERDE_CLASS_CONFIG, false);
    }

    private Serde<?> serde(String key, boolean isKey) {
        if (getClass(key) == null) {
            throw new ConfigException("There is no default serde; set " + key);
        }
        if (originals().get(key) instanceof Serde<?> given) {
            return given;
        }
        try {
            Serde<?> serde = getConfiguredInstance(key, Serde.class);
            serde.configure(originals(), isKey);
            return serde;
        } catch (RuntimeException e) {
            throw new StreamsException(
                    "Failed to configure " + (isKey ? "key" : "value") + " serde " + getClass(key), e);
        }
    }

    /** Returns the isolation level of interactive queries that do not choose one. */
    public IsolationLevel defaultInteractiveQueryIsolationLevel() {
        return QuerySettings.defaultLevel(values());
    }

    /** Creates and configures the default timestamp extractor. */
    public TimestampExtractor defaultTimestampExtractor() {
        return getConfiguredInstance(DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG, TimestampExtractor.class);
    }

    /** Creates and configures the deserialization exception handler. */
    public DeserializationExceptionHandler deserializationExceptionHandler() {
        return getConfiguredInstance(
                currentOrOld(DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG), DeserializationExceptionHandler.class);
    }

    /** Creates and configures the production exception handler. */
    public ProductionExceptionHandler productionExceptionHandler() {
        return getConfiguredInstance(
                currentOrOld(PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG), ProductionExceptionHandler.class);
    }

    /**
     * Creates and configures the handler of {@code default.deserialization.exception.handler}.
     *
     * @deprecated Use {@link #deserializationExceptionHandler}.
     */
    @Deprecated
    public DeserializationExceptionHandler defaultDeserializationExceptionHandler() {
        return getConfiguredInstance(
                DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG, DeserializationExceptionHandler.class);
    }

    /**
     * Creates and configures the handler of {@code default.production.exception.handler}.
     *
     * @deprecated Use {@link #productionExceptionHandler}.
     */
    @Deprecated
    public ProductionExceptionHandler defaultProductionExceptionHandler() {
        return getConfiguredInstance(
                DEFAULT_PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG, ProductionExceptionHandler.class);
    }

    /** Creates and configures the processing exception handler. */
    public ProcessingExceptionHandler processingExceptionHandler() {
        return getConfiguredInstance(PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG, ProcessingExceptionHandler.class);
    }

    /** Creates and configures the supplier of clients. */
    public KafkaClientSupplier getKafkaClientSupplier() {
        return getConfiguredInstance(DEFAULT_CLIENT_SUPPLIER_CONFIG, KafkaClientSupplier.class);
    }

    /**
     * Returns the settings that Kafka Streams gives a consumer of the source topics, except its assignor. Like the
     * following methods, it is for clients that the application creates itself. The engine's clients have other
     * defaults.
     */
    public Map<String, Object> getMainConsumerConfigs(String groupId, String clientId, int threadIndex) {
        return new ClientConfigs(this).mainConsumer(groupId, clientId, threadIndex);
    }

    /** Returns the settings for a consumer that restores stores. */
    public Map<String, Object> getRestoreConsumerConfigs(String clientId) {
        return new ClientConfigs(this).consumerWithoutGroup(RESTORE_CONSUMER_PREFIX, clientId);
    }

    /** Returns the settings for a consumer that fills global stores. */
    public Map<String, Object> getGlobalConsumerConfigs(String clientId) {
        return new ClientConfigs(this).consumerWithoutGroup(GLOBAL_CONSUMER_PREFIX, clientId + "-global-consumer");
    }

    /** Returns the settings for a producer. */
    public Map<String, Object> getProducerConfigs(String clientId) {
        return new ClientConfigs(this).producer(clientId);
    }

    /** Returns the settings for an admin client. */
    public Map<String, Object> getAdminConfigs(String clientId) {
        return new ClientConfigs(this).admin(clientId);
    }

    /** Returns the tags of this instance by their names, without {@code client.tag.}. */
    public Map<String, String> getClientTags() {
        Map<String, String> tags = new HashMap<>();
        originalsWithPrefix(CLIENT_TAG_PREFIX).forEach((key, value) -> tags.put(key, String.valueOf(value)));
        return tags;
    }

    /** Returns true if {@code group.protocol} is {@code streams} (KIP-1071). */
    protected boolean isStreamsProtocolEnabled() {
        return getString(GROUP_PROTOCOL_CONFIG).equalsIgnoreCase(GroupProtocol.STREAMS.name());
    }

    private String currentOrOld(String key) {
        return originals().containsKey(key) ? key : "default." + key;
    }

    /**
     * Declares internal settings of Kafka Streams, which the tests of applications set. They have no effect here: closed
     * windows are always emitted at once, as with an interval of 0.
     */
    public static class InternalConfig {
        public static final String INTERNAL_TASK_ASSIGNOR_CLASS = "internal.task.assignor.class";
        public static final String REFERENCE_CONTAINER_PARTITION_ASSIGNOR = "__reference.container.instance__";
        public static final String ASSIGNMENT_LISTENER = "__assignment.listener__";
        public static final String INTERNAL_CONSUMER_WRAPPER = "__internal.consumer.wrapper__";
        public static final String EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX =
                "__emit.interval.ms.kstreams.outer.join.spurious.results.fix__";
        public static final String EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION =
                "__emit.interval.ms.kstreams.windowed.aggregation__";
        public static final String IQ_CONSISTENCY_OFFSET_VECTOR_ENABLED = "__iq.consistency.offset.vector.enabled__";
        public static final String TOPIC_PREFIX_ALTERNATIVE = "__internal.override.topic.prefix__";
        public static final String PROCESSING_THREADS_ENABLED = "__processing.threads.enabled__";

        /** Returns the value of {@link #PROCESSING_THREADS_ENABLED}. */
        public static boolean processingThreadsEnabled(Map<String, Object> configs) {
            return getBoolean(configs, PROCESSING_THREADS_ENABLED, false);
        }

        /** Returns a setting that is a boolean or its text, or else the default. */
        public static boolean getBoolean(Map<String, Object> configs, String key, boolean defaultValue) {
            Object value = configs.get(key);
            return value instanceof Boolean || value instanceof String
                    ? Boolean.parseBoolean(value.toString())
                    : defaultValue;
        }

        /** Returns a setting that is a number or its text, or else the default. */
        public static long getLong(Map<String, Object> configs, String key, long defaultValue) {
            Object value = configs.get(key);
            if (value instanceof Number number) {
                return number.longValue();
            }
            return value instanceof String text ? Long.parseLong(text) : defaultValue;
        }

        /** Returns a setting that is a text, or else the default. */
        public static String getString(Map<String, Object> configs, String key, String defaultValue) {
            return configs.get(key) instanceof String text ? text : defaultValue;
        }
    }
}
