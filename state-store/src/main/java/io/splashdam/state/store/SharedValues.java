package io.splashdam.state.store;

import io.splashdam.state.ObjectSizes;
import io.splashdam.state.cache.StoreCache;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the values that other threads have recently looked up in a key-value store, as they do in a global table. These threads cannot
 * add to the store's own cache, so each lookup would otherwise read the backend and deserialize (docs/internals/design/stores.md).
 *
 * <p>Guarded by the lock of the store; see {@link RawStore#read}.
 */
public final class SharedValues {
    private static final long MAX_BYTES =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 64);

    /** The heap that an entry needs apart from its key, its value and its object. */
    private static final int ENTRY_BYTES = 160;

    private final RawStore store;
    private final StoreCache cache;
    private final SequencedMap<ByteBuffer, Value> byUse = new LinkedHashMap<>(16, 0.75f, true);
    private long sizeBytes;

    /** The value of a key at the time of a lookup. Its methods may be called by any thread, without the lock. */
    public static final class Value {
        private final byte @Nullable [] bytes;
        private volatile @Nullable Object object;
        private int numbering;

        private Value(byte @Nullable [] bytes) {
            this.bytes = bytes;
        }

        /** Returns the stored bytes, which must not be modified, or null if the key has no value. */
        public byte @Nullable [] bytes() {
            return bytes;
        }

        /** Returns what {@link #setObject} has received, or null. */
        public @Nullable Object object() {
            return object;
        }

        /** Keeps the object of the bytes for later lookups. It must be immutable. */
        public void setObject(@Nullable Object deserialized) {
            object = deserialized;
        }
    }

    SharedValues(RawStore store, StoreCache cache) {
        this.store = store;
        this.cache = cache;
    }

    /** Returns what {@link RawStore#get} would return. The key must not be modified afterwards. */
    public Value get(byte[] key) {
        ByteBuffer wanted = ByteBuffer.wrap(key);
        Value value = byUse.get(wanted);
        if (value == null || mayHaveChanged(key, value)) {
            byte[] bytes = store.get(key);
            if (value == null || !Arrays.equals(bytes, value.bytes)) {
                value = new Value(bytes);
                add(wanted, value);
            }
            value.numbering = cache.numbering();
        }
        return value;
    }

    /** A change gives its key a slot, which stays until the numbering changes. Expiring rows and external stores change without one. */
    private boolean mayHaveChanged(byte[] key, Value value) {
        return value.numbering != cache.numbering()
                || cache.find(key, 0, key.length) >= 0
                || store.expiry() != null
                || store.external() != null;
    }

    private void add(ByteBuffer key, Value value) {
        Value replaced = byUse.put(key, value);
        sizeBytes += heapBytes(key, value) - (replaced == null ? 0 : heapBytes(key, replaced));
        while (sizeBytes > MAX_BYTES) {
            var eldest = byUse.pollFirstEntry();
            sizeBytes -= heapBytes(eldest.getKey(), eldest.getValue());
        }
    }

    private static long heapBytes(ByteBuffer key, Value value) {
        int length = value.bytes == null ? 0 : value.bytes.length;
        return (long) ENTRY_BYTES + key.capacity() + length + ObjectSizes.heapBytes(length);
    }
}
