package io.splashdam.streams.engine.pattern;

import io.splashdam.state.cache.CacheLimit;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the recently used keys that have partial matches. Like the cache of a store, it grows if it often misses. The largest key always stays,
 * because a hot key that does not fit would be built again for each of its records.
 *
 * <p>Owned by the task's thread.
 */
@SuppressWarnings("ReferenceEquality")
final class OpenKeys {
    private final CacheLimit limit;
    private final Map<OpenKey.Id, OpenKey> byUse = new LinkedHashMap<>(16, 0.75f, true);

    private long heapBytes;
    private @Nullable OpenKey largest;

    OpenKeys(CacheLimit limit) {
        this.limit = limit;
    }

    @Nullable
    OpenKey get(OpenKey.Id id) {
        return byUse.get(id);
    }

    /** Adds a key that has been built from the stores. */
    void addLoaded(OpenKey key) {
        for (long event = 0; event < key.log.size(); event++) {
            limit.onFound();
        }
        update(key);
    }

    /** Adds a key, counts its new size, or removes it if it has no events. */
    void update(OpenKey key) {
        long bytes = key.log.size() == 0 ? 0 : key.heapBytes();
        if (bytes == 0) {
            byUse.remove(key.id);
        } else if (key.countedBytes == 0) {
            byUse.put(key.id, key);
        }
        count(key, bytes);
        if (largest == null || bytes > largest.countedBytes) {
            largest = key;
        }
        long limitedBytes = heapBytes - largest.countedBytes;
        if (limitedBytes > limit.bytes()) {
            limit.adapt(limitedBytes, byUse.size());
            evictDownTo(limit.bytes() / 4 * 3 + largest.countedBytes);
        }
    }

    private void evictDownTo(long maxBytes) {
        for (Iterator<OpenKey> eldest = byUse.values().iterator(); heapBytes > maxBytes; ) {
            OpenKey key = eldest.next();
            if (key != largest) {
                eldest.remove();
                count(key, 0);
            }
        }
    }

    private void count(OpenKey key, long bytes) {
        heapBytes += bytes - key.countedBytes;
        key.countedBytes = bytes;
    }
}
