package io.splashdam.streams.engine.testing;

import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.engine.serde.RegistryBinding;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.stores.typed.ChangelogContext;
import io.splashdam.streams.processor.CommitCallback;
import io.splashdam.streams.processor.StateRestoreCallback;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.api.RecordMetadata;
import io.splashdam.streams.test.MockTask;
import java.io.File;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Initializes stores in the tests of processors. Changes are not logged, and nothing is restored. */
public record MockStoreContext(MockTask task) implements ChangelogContext {
    @Override
    public String applicationId() {
        return task.applicationId();
    }

    @Override
    public TaskId taskId() {
        return task.taskId();
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return task.recordMetadata();
    }

    @Override
    public Serde<?> keySerde() {
        return task.keySerde();
    }

    @Override
    public Serde<?> valueSerde() {
        return task.valueSerde();
    }

    @Override
    public File stateDir() {
        return task.stateDir();
    }

    @Override
    public StreamsMetrics metrics() {
        return task.metrics();
    }

    @Override
    public Map<String, Object> appConfigs() {
        return task.appConfigs();
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return task.appConfigsWithPrefix(prefix);
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback) {
        task.addStateStore(store);
    }

    @Override
    public void register(
            StateStore store, StateRestoreCallback stateRestoreCallback, @Nullable CommitCallback commitCallback) {
        task.addStateStore(store);
    }

    @Override
    public Serde<?> keySerde(@Nullable Serde<?> chosen) {
        return inMemory(chosen != null ? chosen : keySerde(), Role.KEY);
    }

    @Override
    public Serde<?> valueSerde(@Nullable Serde<?> chosen) {
        return inMemory(chosen != null ? chosen : valueSerde(), Role.VALUE);
    }

    private static Serde<?> inMemory(Serde<?> serde, Role role) {
        return new RegistryBinding(Map.of(), true).inMemory().bind(serde, role);
    }

    @Override
    public String changelogTopic(String store) {
        return "changelog";
    }

    @Override
    public void logChange(String store, byte[] key, byte @Nullable [] value, long timestampMs) {}

    @Override
    public int nextSequence() {
        return 0;
    }

    @Override
    public void restoreWithTimestamps() {}
}
