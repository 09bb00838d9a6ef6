package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.stores.typed.CopiedEntries;
import io.splashdam.streams.engine.stores.typed.EvictingStore;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Implements {@code Stores.lruMap}. Thread-safe, because queries reach it directly. */
public final class LruBytesStore implements KeyValueBytes, EvictingStore {
    private final Description description;
    private final Map<Bytes, byte[]> byUse = new LinkedHashMap<>(16, 0.75f, true);
    private final NavigableMap<Bytes, byte[]> byKey = new TreeMap<>();
    private Consumer<Bytes> listener = key -> {};
    private volatile boolean isOpen = true;

    /** Describes a store with at most {@code maxEntries} entries. */
    public record Description(String name, int maxEntries) implements KeyValueBytesStoreSupplier {
        /** Checks the name and the size. */
        public Description {
            Objects.requireNonNull(name, "name cannot be null");
            if (maxEntries < 0) {
                throw new IllegalArgumentException("maxCacheSize cannot be negative");
            }
        }

        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return new LruBytesStore(this);
        }

        @Override
        public String metricsScope() {
            return "in-memory-lru";
        }
    }

    private LruBytesStore(Description description) {
        this.description = description;
    }

    @Override
    public String name() {
        return description.name();
    }

    @Override
    public void init(StateStoreContext stateStoreContext, StateStore root) {
        stateStoreContext.register(root, (key, value) -> update(Bytes.wrap(key), value, evicted -> {}));
    }

    @Override
    public void setEvictionListener(Consumer<Bytes> chosen) {
        listener = chosen;
    }

    @Override
    public synchronized byte @Nullable [] get(Bytes key) {
        return byUse.get(Objects.requireNonNull(key, "key cannot be null"));
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        update(key, value, listener);
    }

    private synchronized void update(Bytes key, byte @Nullable [] value, Consumer<Bytes> onEviction) {
        if (value == null) {
            byKey.remove(key);
            byUse.remove(key);
            return;
        }
        byKey.put(key, value);
        byUse.put(key, value);
        if (byUse.size() > description.maxEntries()) {
            Bytes eldest = byUse.keySet().iterator().next();
            byUse.remove(eldest);
            byKey.remove(eldest);
            onEviction.accept(eldest);
        }
    }

    @Override
    public synchronized KeyValueIterator<Bytes, byte[]> entries(KeyRange keys) {
        List<KeyValue<Bytes, byte[]>> found = new ArrayList<>();
        byte[] to = keys.to();
        for (var entry : (keys.from() == null ? byKey : byKey.tailMap(Bytes.wrap(keys.from()))).entrySet()) {
            if (to != null && Arrays.compareUnsigned(entry.getKey().get(), to) >= 0) {
                break;
            }
            found.add(KeyValue.pair(entry.getKey(), entry.getValue()));
        }
        if (keys.isBackward()) {
            Collections.reverse(found);
        }
        return new CopiedEntries<>(found);
    }

    @Override
    public synchronized long approximateNumEntries() {
        return byUse.size();
    }

    @Override
    public void close() {
        isOpen = false;
    }

    @Override
    public boolean persistent() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }
}
