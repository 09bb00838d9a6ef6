package io.splashdam.streams.test;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.testing.MockStoreContext;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.api.ProcessingContext;
import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds what both classes {@code MockProcessorContext} have in common. Must be used by the test's thread only. Kafka
 * Streams does not have this class.
 */
public abstract class MockTask implements ProcessingContext {
    private final StreamsConfig config;
    private final TaskId taskId;
    private final @Nullable File stateDir;
    private final StreamsMetrics metrics = AppMetrics.unreported(false);
    private final Map<String, StateStore> stores = new HashMap<>();
    private @Nullable Long systemTimeMs;
    private @Nullable Long streamTimeMs;
    private boolean isCommitted;

    /** Creates a context. The settings need neither an application id nor servers. */
    protected MockTask(Properties settings, TaskId taskId, @Nullable File stateDir) {
        Map<Object, Object> all = new HashMap<>(settings);
        all.putIfAbsent(StreamsConfig.APPLICATION_ID_CONFIG, "dummy-mock-app-id");
        all.putIfAbsent(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "dummy-bootstrap-host:0");
        this.config = new QuietConfig(all);
        this.taskId = taskId;
        this.stateDir = stateDir;
    }

    private static final class QuietConfig extends StreamsConfig {
        QuietConfig(Map<?, ?> settings) {
            super(settings, false);
        }
    }

    /** Returns the settings of a context that was created without any. */
    protected static Properties emptyApplicationId() {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "");
        return settings;
    }

    /** Returns a value that the test must have set, and throws an {@link IllegalStateException} if it is null. */
    protected static <T> T required(@Nullable T value, String what, String setters) {
        if (value == null) {
            throw new IllegalStateException(what + " has no value in this mock; call " + setters + " first");
        }
        return value;
    }

    @Override
    public String applicationId() {
        return config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
    }

    @Override
    public TaskId taskId() {
        return taskId;
    }

    @Override
    public Map<String, Object> appConfigs() {
        Map<String, Object> all = new HashMap<>(config.originals());
        all.putAll(config.values());
        return all;
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return config.originalsWithPrefix(prefix);
    }

    @Override
    public Serde<?> keySerde() {
        return config.defaultKeySerde();
    }

    @Override
    public Serde<?> valueSerde() {
        return config.defaultValueSerde();
    }

    /** Returns the directory that the constructor has received, which may be null. */
    @SuppressWarnings("NullAway")
    @Override
    public File stateDir() {
        return stateDir;
    }

    @Override
    public StreamsMetrics metrics() {
        return metrics;
    }

    /** Sets the wall-clock time in milliseconds since 1970. It must be set before it is read. */
    public void setCurrentSystemTimeMs(long currentSystemTimeMs) {
        systemTimeMs = currentSystemTimeMs;
    }

    /** Sets the stream time in milliseconds since 1970. It must be set before it is read. */
    public void setCurrentStreamTimeMs(long currentStreamTimeMs) {
        streamTimeMs = currentStreamTimeMs;
    }

    @Override
    public long currentSystemTimeMs() {
        return required(systemTimeMs, "System time", "setCurrentSystemTimeMs()");
    }

    @Override
    public long currentStreamTimeMs() {
        return required(streamTimeMs, "Stream time", "setCurrentStreamTimeMs()");
    }

    /** Adds a store, without initializing it. */
    public <S extends StateStore> void addStateStore(S stateStore) {
        stores.put(stateStore.name(), stateStore);
    }

    /** Returns a store that has been added or registered, or null. */
    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"})
    @Override
    public <S extends StateStore> S getStateStore(String name) {
        return (S) stores.get(name);
    }

    @Override
    public void commit() {
        isCommitted = true;
    }

    /** Returns true if {@link #commit} has been called since the last {@link #resetCommit}. */
    public boolean committed() {
        return isCommitted;
    }

    /** Forgets the calls of {@link #commit}. */
    public void resetCommit() {
        isCommitted = false;
    }

    /**
     * Returns the context with which stores are initialized. It adds the stores that register, and has no changelog.
     */
    public StateStoreContext getStateStoreContext() {
        return new MockStoreContext(this);
    }
}
