package org.example.dropin.stores;

import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/** A store with an interface of its own. It keeps its data and its changelog through a built-in store. */
final class LastValue implements StateStore {
    private final KeyValueStore<String, String> entries;
    private StateStoreContext context;

    private LastValue(KeyValueStore<String, String> entries) {
        this.entries = entries;
    }

    void set(String value) {
        entries.put(
                "last",
                value + " " + context.taskId() + " " + context.recordMetadata().map(RecordMetadata::topic));
    }

    String value() {
        return entries.get("last");
    }

    @Override
    public void init(StateStoreContext stateStoreContext, StateStore root) {
        context = stateStoreContext;
        entries.init(stateStoreContext, root);
    }

    @Override
    public String name() {
        return entries.name();
    }

    @Override
    public void close() {
        entries.close();
    }

    @Override
    public boolean persistent() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return entries.isOpen();
    }

    record Builder(StoreBuilder<KeyValueStore<String, String>> inner) implements StoreBuilder<LastValue> {
        Builder(String name) {
            this(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), Serdes.String(), Serdes.String()));
        }

        @Override
        public StoreBuilder<LastValue> withCachingEnabled() {
            return new Builder(inner.withCachingEnabled());
        }

        @Override
        public StoreBuilder<LastValue> withCachingDisabled() {
            return new Builder(inner.withCachingDisabled());
        }

        @Override
        public StoreBuilder<LastValue> withLoggingEnabled(Map<String, String> config) {
            return new Builder(inner.withLoggingEnabled(config));
        }

        @Override
        public StoreBuilder<LastValue> withLoggingDisabled() {
            return new Builder(inner.withLoggingDisabled());
        }

        @Override
        public Map<String, String> logConfig() {
            return inner.logConfig();
        }

        @Override
        public boolean loggingEnabled() {
            return inner.loggingEnabled();
        }

        @Override
        public String name() {
            return inner.name();
        }

        @Override
        public LastValue build() {
            return new LastValue(inner.build());
        }
    }
}
