package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.VersionChanges;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.engine.stores.DirectStore;
import io.splashdam.streams.engine.stores.typed.ChangelogContext;
import io.splashdam.streams.engine.stores.typed.StoredValues;
import io.splashdam.streams.engine.stores.typed.TimestampedRestoreCallback;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.processor.BatchingStateRestoreCallback;
import io.splashdam.streams.processor.CommitCallback;
import io.splashdam.streams.processor.StateRestoreCallback;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.api.RecordMetadata;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Connects one store of the application to its task. It collects the store's changes, and calls its callbacks. */
final class OwnStoreContext implements ChangelogContext {
    private final StoreSpec spec;
    private final StoreEnvironment environment;
    private final OwnStoreFiles files;
    private final VersionChanges changes;
    private final LongSupplier position;

    /** The store itself, and others that it has registered under other names. Those have no changelog. */
    private final Map<String, Registration> registered = new LinkedHashMap<>();

    private final List<KeyValue<byte[], byte[]>> unrestored = new ArrayList<>();
    private DirectStore.@Nullable Caller caller;
    private boolean restoresTimestamps;
    private int sequence = -1;

    private record Registration(
            StateStore store,
            StateRestoreCallback restore,
            @Nullable CommitCallback commit) {}

    OwnStoreContext(
            StoreSpec spec,
            StoreEnvironment environment,
            OwnStoreFiles files,
            VersionChanges changes,
            LongSupplier position) {
        this.spec = spec;
        this.environment = environment;
        this.files = files;
        this.changes = changes;
        this.position = position;
    }

    void setCaller(DirectStore.Caller current) {
        caller = current;
    }

    /** Registers the store if it has not done so itself. It then cannot have a changelog with records. */
    void ensureRegistered(StateStore store) {
        registered.putIfAbsent(
                spec.name(),
                new Registration(
                        store,
                        (key, value) -> {
                            throw new StreamsException("Store " + spec.name()
                                    + " cannot be restored; its method init must call StateStoreContext.register");
                        },
                        null));
    }

    /** Passes a record to the restore callback, or keeps it for {@link #finishRestore} if that takes batches. */
    void restore(long timestampMs, byte[] key, byte @Nullable [] value) {
        byte[] stored = restoresTimestamps ? StoredValues.withTimestamp(timestampMs, value) : value;
        StateRestoreCallback callback = restoreCallback();
        if (callback instanceof TimestampedRestoreCallback timestamped) {
            timestamped.restore(key, value, timestampMs);
        } else if (callback instanceof BatchingStateRestoreCallback) {
            unrestored.add(KeyValue.pair(key, stored));
        } else {
            callback.restore(key, stored);
        }
    }

    void finishRestore() {
        if (!unrestored.isEmpty()) {
            List<KeyValue<byte[], byte[]>> batch = new ArrayList<>(unrestored);
            unrestored.clear();
            ((BatchingStateRestoreCallback) restoreCallback()).restoreAll(batch);
        }
    }

    private StateRestoreCallback restoreCallback() {
        return Objects.requireNonNull(registered.get(spec.name())).restore();
    }

    /** Commits all registered stores. */
    void commit(Map<TopicPartition, Long> offsets) {
        registered.forEach((name, each) -> {
            each.store().commit(name.equals(spec.name()) ? offsets : Map.of());
            try {
                if (each.commit() != null) {
                    each.commit().onCommit();
                }
            } catch (IOException e) {
                throw new StreamsException("The commit callback of store " + name + " has failed: " + e, e);
            }
        });
    }

    /** Closes all registered stores. */
    void close() {
        List<Registration> open = List.copyOf(registered.values());
        registered.clear();
        open.forEach(each -> each.store().close());
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback) {
        register(store, stateRestoreCallback, null);
    }

    @Override
    public void register(
            StateStore store, StateRestoreCallback stateRestoreCallback, @Nullable CommitCallback commitCallback) {
        if (registered.putIfAbsent(store.name(), new Registration(store, stateRestoreCallback, commitCallback))
                != null) {
            throw new IllegalArgumentException(
                    "Store " + store.name() + " calls register() twice; call it once, in init()");
        }
    }

    @Override
    public String changelogTopic(String store) {
        return environment.topic().apply(store);
    }

    @Override
    public void logChange(String store, byte[] key, byte @Nullable [] value, long timestampMs) {
        if (!store.equals(spec.name())) {
            throw new StreamsException("Store " + store + " is a part of store " + spec.name()
                    + " and has no changelog; give it that name, or call withLoggingDisabled()");
        }
        if (spec.isLogged()) {
            changes.add(
                    Math.max(0, timestampMs < 0 && caller != null ? caller.currentTimestampMs() : timestampMs),
                    key,
                    value);
        }
    }

    /** The numbers begin after the position, because the changelog grows at least as fast as they do. */
    @Override
    public int nextSequence() {
        sequence = ((sequence < 0 ? (int) Math.max(0, position.getAsLong()) : sequence) + 1) & Integer.MAX_VALUE;
        return sequence;
    }

    @Override
    public void restoreWithTimestamps() {
        restoresTimestamps = true;
    }

    @Override
    public String applicationId() {
        return environment.applicationId();
    }

    @Override
    public TaskId taskId() {
        // Kafka Streams gives global stores this id.
        return environment.recovery() == StoreEnvironment.Recovery.ALWAYS_WIPE
                ? new TaskId(-1, -1)
                : environment.task();
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return caller == null ? Optional.empty() : caller.recordMetadata();
    }

    @Override
    public Serde<?> keySerde() {
        return keySerde(null);
    }

    @Override
    public Serde<?> keySerde(@Nullable Serde<?> chosen) {
        return environment.keySerde().apply(chosen);
    }

    @Override
    public Serde<?> valueSerde() {
        return valueSerde(null);
    }

    @Override
    public Serde<?> valueSerde(@Nullable Serde<?> chosen) {
        return environment.valueSerde().apply(chosen);
    }

    @Override
    public File stateDir() {
        return files.stateDir();
    }

    @Override
    public StreamsMetrics metrics() {
        return environment.metrics();
    }

    @Override
    public Map<String, Object> appConfigs() {
        return environment.settings();
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        Map<String, Object> found = new HashMap<>();
        appConfigs().forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }
}
