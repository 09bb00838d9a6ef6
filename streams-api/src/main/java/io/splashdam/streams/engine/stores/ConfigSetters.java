package io.splashdam.streams.engine.stores;

import io.splashdam.state.rocksdb.StoreTuning;
import io.splashdam.streams.state.RocksDBConfigSetter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;

/** Connects the {@link RocksDBConfigSetter} of an application to the databases of its stores. */
public final class ConfigSetters {
    private ConfigSetters() {}

    /** Returns a factory that creates the setter of one store, or null if the settings name none. */
    public static @Nullable Supplier<StoreTuning> of(Map<String, Object> settings) {
        Class<? extends RocksDBConfigSetter> type =
                StoreSettings.type(settings, "rocksdb.config.setter", RocksDBConfigSetter.class);
        return type == null ? null : () -> new Setter(StoreSettings.newInstance(type), settings);
    }

    private record Setter(RocksDBConfigSetter setter, Map<String, Object> settings) implements StoreTuning {
        @Override
        public void setConfig(String store, Options options) {
            setter.setConfig(store, options, new HashMap<>(settings));
        }

        @Override
        public void close(String store, Options options) {
            setter.close(store, options);
        }
    }
}
