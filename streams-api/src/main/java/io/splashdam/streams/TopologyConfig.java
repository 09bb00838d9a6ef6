package io.splashdam.streams;

import io.splashdam.streams.engine.stores.StoreSettings;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.api.ProcessorWrapper;
import io.splashdam.streams.processor.internals.NoOpProcessorWrapper;
import io.splashdam.streams.state.DslStoreSuppliers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings that are passed to a {@link StreamsBuilder} or a {@link Topology}. Immutable.
 *
 * <p>They select the {@link ProcessorWrapper}, the stores of the DSL, and whether internal topics need names. A
 * topology with a name may also override the timestamp extractor, the deserialization exception handler and {@code
 * max.task.idle.ms} of its application. Unlike in Kafka Streams, the name is not part of the names of tasks and
 * internal topics.
 */
public final class TopologyConfig extends AbstractConfig {
    private static final List<String> OF_TASKS = List.of(
            StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG,
            StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
            StreamsConfig.DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
            StreamsConfig.MAX_TASK_IDLE_MS_CONFIG);

    /** The other settings that a topology may override. */
    private static final List<String> OF_TOPOLOGY = List.of(
            StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG,
            StreamsConfig.CACHE_MAX_BYTES_BUFFERING_CONFIG,
            StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG,
            StreamsConfig.TASK_TIMEOUT_MS_CONFIG,
            StreamsConfig.DEFAULT_DSL_STORE_CONFIG,
            StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
            StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG,
            StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG);

    /** The name of the topology, or null. */
    public final @Nullable String topologyName;

    /** The settings of the application. */
    public final StreamsConfig applicationConfigs;

    /** The settings of the topology as they were given. */
    public final Properties topologyOverrides;

    /** True if {@code processing.guarantee} is {@code exactly_once_v2}. */
    public final boolean eosEnabled;

    /** The value of {@code buffered.records.per.partition}. */
    public final int maxBufferedSize;

    /** The value of {@code statestore.cache.max.bytes}. */
    public final long cacheSize;

    /** The value of {@code max.task.idle.ms}. */
    public final long maxTaskIdleMs;

    /** The value of {@code task.timeout.ms}. */
    public final long taskTimeoutMs;

    /** The value of {@code default.dsl.store}. */
    public final String storeType;

    /** The value of {@code dsl.store.suppliers.class}. */
    public final Class<?> dslStoreSuppliers;

    /** The value of {@code ensure.explicit.internal.resource.naming}. */
    public final boolean ensureExplicitInternalResourceNaming;

    /** The value of {@code enable.transactional.statestores}. */
    public final boolean transactionalStateStoresEnabled;

    /** Creates the default timestamp extractor. */
    public final Supplier<TimestampExtractor> timestampExtractorSupplier;

    /** Creates the deserialization exception handler. */
    public final Supplier<DeserializationExceptionHandler> deserializationExceptionHandlerSupplier;

    /** Creates the processing exception handler. */
    public final Supplier<ProcessingExceptionHandler> processingExceptionHandlerSupplier;

    /** The settings that choose the stores of the DSL, as far as they were given. */
    private final Map<String, Object> storeSettings;

    /** Creates the settings of a topology from those of its application. */
    public TopologyConfig(StreamsConfig configs) {
        this(null, configs, properties(configs.originals()));
    }

    /**
     * Creates the settings of a topology. Without a name, only the wrapper is taken from {@code topologyOverrides}.
     *
     * @throws ConfigException if a value is invalid
     */
    public TopologyConfig(
            @Nullable String topologyName, StreamsConfig applicationConfigs, Properties topologyOverrides) {
        super(definitions(), topologyOverrides, false);
        this.topologyName = topologyName;
        this.applicationConfigs = applicationConfigs;
        this.topologyOverrides = topologyOverrides;
        Map<String, Object> settings = new HashMap<>(applicationConfigs.originals());
        settings.putAll(overrides(OF_TASKS));
        settings.putAll(overrides(OF_TOPOLOGY));
        StreamsConfig merged = new StreamsConfig(settings);
        boolean hasOldCacheSize = settings.containsKey(StreamsConfig.CACHE_MAX_BYTES_BUFFERING_CONFIG)
                && !settings.containsKey(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG);
        eosEnabled = StreamsConfig.EXACTLY_ONCE_V2.equals(merged.getString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG));
        maxBufferedSize = merged.getInt(StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG);
        cacheSize = merged.getLong(
                hasOldCacheSize
                        ? StreamsConfig.CACHE_MAX_BYTES_BUFFERING_CONFIG
                        : StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG);
        maxTaskIdleMs = merged.getLong(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG);
        taskTimeoutMs = merged.getLong(StreamsConfig.TASK_TIMEOUT_MS_CONFIG);
        storeType = merged.getString(StreamsConfig.DEFAULT_DSL_STORE_CONFIG);
        dslStoreSuppliers = merged.getClass(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG);
        storeSettings = new HashMap<>(settings);
        storeSettings
                .keySet()
                .retainAll(List.of(
                        StreamsConfig.DEFAULT_DSL_STORE_CONFIG, StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG));
        ensureExplicitInternalResourceNaming =
                applicationConfigs.getBoolean(StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG);
        transactionalStateStoresEnabled = merged.getBoolean(StreamsConfig.TRANSACTIONAL_STATE_STORES_CONFIG);
        timestampExtractorSupplier = merged::defaultTimestampExtractor;
        deserializationExceptionHandlerSupplier = merged::deserializationExceptionHandler;
        processingExceptionHandlerSupplier = merged::processingExceptionHandler;
    }

    private static Properties properties(Map<String, Object> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        return properties;
    }

    private static ConfigDef definitions() {
        Map<String, ConfigDef.ConfigKey> all = StreamsConfig.configDef().configKeys();
        ConfigDef some = new ConfigDef();
        Stream.concat(OF_TASKS.stream(), OF_TOPOLOGY.stream()).map(all::get).forEach(some::define);
        return some;
    }

    private Map<String, Object> overrides(List<String> keys) {
        Map<String, Object> found = new HashMap<>(isNamedTopology() ? originals() : Map.of());
        found.keySet().retainAll(keys);
        return found;
    }

    /** Returns the settings of the application that this topology overrides when it runs. */
    Map<String, Object> taskOverrides() {
        Map<String, Object> all = overrides(OF_TASKS);
        all.putAll(storeSettings);
        return all;
    }

    /** Returns the type that {@code default.dsl.store} specifies. */
    public Materialized.StoreType parseStoreType() {
        return storeType.equalsIgnoreCase("in_memory")
                ? Materialized.StoreType.IN_MEMORY
                : Materialized.StoreType.ROCKS_DB;
    }

    /** Returns the stores of the DSL if {@code dsl.store.suppliers.class} or {@code default.dsl.store} was given. */
    public Optional<DslStoreSuppliers> resolveDslStoreSuppliers() {
        Map<String, Object> settings = applicationConfigs.originals();
        settings.putAll(storeSettings);
        return Optional.ofNullable(StoreSettings.dslStores(settings));
    }

    /** Creates the wrapper of processors. Returns null if there is none. */
    @Nullable
    ProcessorWrapper processorWrapper() {
        String key = StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG;
        try {
            return getClass(key) == NoOpProcessorWrapper.class
                    ? null
                    : getConfiguredInstance(key, ProcessorWrapper.class);
        } catch (RuntimeException e) {
            ConfigException invalid = new ConfigException(key, getClass(key), "cannot create a ProcessorWrapper: " + e);
            invalid.initCause(e);
            throw invalid;
        }
    }

    /** Returns true if the topology has a name. */
    public boolean isNamedTopology() {
        return topologyName != null;
    }

    /** Returns the settings of a task, with new instances of the extractor and the handlers. */
    public TaskConfig getTaskConfig() {
        return new TaskConfig(this);
    }

    /** Holds the settings of a task. {@link TopologyConfig} describes them. */
    public static class TaskConfig {
        public final long maxTaskIdleMs;
        public final long taskTimeoutMs;
        public final int maxBufferedSize;
        public final TimestampExtractor timestampExtractor;
        public final DeserializationExceptionHandler deserializationExceptionHandler;
        public final ProcessingExceptionHandler processingExceptionHandler;
        public final boolean eosEnabled;
        public final boolean transactionalStateStoresEnabled;

        private TaskConfig(TopologyConfig config) {
            maxTaskIdleMs = config.maxTaskIdleMs;
            taskTimeoutMs = config.taskTimeoutMs;
            maxBufferedSize = config.maxBufferedSize;
            timestampExtractor = config.timestampExtractorSupplier.get();
            deserializationExceptionHandler = config.deserializationExceptionHandlerSupplier.get();
            processingExceptionHandler = config.processingExceptionHandlerSupplier.get();
            eosEnabled = config.eosEnabled;
            transactionalStateStoresEnabled = config.transactionalStateStoresEnabled;
        }
    }

    /** Declares an internal setting of Kafka Streams, which applications set when they upgrade. */
    public static class InternalConfig {
        /** If true, merged repartitionings are not moved before {@code process} or {@code processValues}. */
        public static final String ENABLE_PROCESS_PROCESSVALUE_FIX = "__enable.process.processValue.fix__";

        /** Returns a setting that is a boolean or its text, or else the default. */
        public static boolean getBoolean(Map<String, Object> configs, String key, boolean defaultValue) {
            return StreamsConfig.InternalConfig.getBoolean(configs, key, defaultValue);
        }
    }
}
