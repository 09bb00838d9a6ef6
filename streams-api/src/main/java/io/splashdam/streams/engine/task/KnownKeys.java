package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the bytes of the recent keys of a sink that are Java records, so that such a key is serialized once and not for each
 * record ("Keys" in docs/internals/performance-notes.md). Owned by the task's thread.
 */
final class KnownKeys {
    /** The limit for the bytes of all keys, each with {@link #ENTRY_BYTES} more. */
    private static final int MAX_BYTES = 256 << 10;

    private static final int ENTRY_BYTES = 64;

    /** If most keys are new, looking them up only costs. So many keys then pass unseen for each one that has been added. */
    private static final int PAUSE_PER_KEY = 32;

    private final Codec<?> codec;
    private final Map<Object, byte[]> bytesByKey = new HashMap<>();

    /** Only keys of this class are looked up. The hash of another class may be expensive, or fail. */
    private @Nullable Class<?> type;

    private int sizeBytes;
    private long hits;
    private int pausedKeys;

    KnownKeys(Codec<?> codec) {
        this.codec = codec;
    }

    /** Returns the bytes of a key, which must not be modified, or null if they are unknown. */
    byte @Nullable [] find(@Nullable Object key) {
        if (key == null || key.getClass() != type || pausedKeys > 0) {
            return null;
        }
        byte[] bytes = bytesByKey.get(key);
        hits += bytes == null ? 0 : 1;
        return bytes;
    }

    /** Called for a key that was not found, after it has been serialized. */
    void add(@Nullable Object key, Field serialized) {
        if (pausedKeys > 0) {
            pausedKeys--;
            return;
        }
        if (!(key instanceof Record) || serialized.length() < 0 || !codec.writesEqualRecordsAlike()) {
            return;
        }
        sizeBytes += ENTRY_BYTES + serialized.length();
        if (sizeBytes > MAX_BYTES) {
            clear();
        } else if ((type == null || type == key.getClass()) && codec.canKeep(key)) {
            type = key.getClass();
            bytesByKey.put(key, serialized.copyOfBytes());
        }
    }

    private void clear() {
        int maxKeys = MAX_BYTES / ENTRY_BYTES;
        pausedKeys = hits <= bytesByKey.size() ? PAUSE_PER_KEY * maxKeys : 0;
        bytesByKey.clear();
        type = null;
        sizeBytes = 0;
        hits = 0;
    }
}
