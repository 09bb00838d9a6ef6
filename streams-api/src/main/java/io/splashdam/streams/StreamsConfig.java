package io.splashdam.streams;

import io.splashdam.engine.app.Artifact;
import io.splashdam.engine.stores.QuerySettings;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler;
import io.splashdam.streams.processor.TimestampExtractor;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serde;

/**
 * Holds the settings of a {@link KafkaStreams} application with their types and defaults. Immutable.
 *
 * <p>{@link AppConfig} describes the settings that have an effect.
 */
public class StreamsConfig extends AbstractConfig implements SettingNames {
    private static final ConfigDef TYPES = SettingTypes.create();

    /**
     * Parses settings.
     *
     * @throws ConfigException if {@code application.id} or {@code bootstrap.servers} is missing, or a value has the
     *     wrong type
     */
    public StreamsConfig(Map<?, ?> settings) {
        this(settings, false);
    }

    /** Parses settings, and logs them if {@code doLog} is true. */
    protected StreamsConfig(Map<?, ?> settings, boolean doLog) {
        super(TYPES, settings, doLog);
    }

    @Override
    protected Map<String, Object> postProcessParsedConfig(Map<String, Object> parsedValues) {
        boolean hasShortDefault = EXACTLY_ONCE_V2.equals(parsedValues.get(PROCESSING_GUARANTEE_CONFIG))
                && !originals().containsKey(COMMIT_INTERVAL_MS_CONFIG);
        return hasShortDefault ? Map.of(COMMIT_INTERVAL_MS_CONFIG, Artifact.EXACTLY_ONCE_COMMIT_INTERVAL_MS) : Map.of();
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

    /** Returns the name of a setting for the tags of this instance, which have no effect. */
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
        Serde<?> serde = getConfiguredInstance(key, Serde.class);
        serde.configure(originals(), isKey);
        return serde;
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

    private String currentOrOld(String key) {
        return originals().containsKey(key) ? key : "default." + key;
    }
}
