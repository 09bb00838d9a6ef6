package io.splashdam.streams.engine.pattern;

import io.splashdam.state.ObjectSizes;
import io.splashdam.state.cache.KeyBytes;
import io.splashdam.streams.engine.matcher.KeyMatcher;
import java.util.Arrays;

/** Holds the stored events of a key, and the matcher that has got them. Owned by the task's thread. */
final class OpenKey {
    /** The likely sizes on the heap, without the values of the events. */
    private static final int KEY_BYTES = 600;

    private static final int EVENT_BYTES = 200;

    final Id id;
    final EventLog log;
    KeyMatcher matcher;

    /** True if the key is known to have the timer that only removes its events. The store of the timers then need not be read. */
    boolean hasCleanup;

    /** What the cache has counted for this key, or 0 if it is not in the cache. */
    long countedBytes;

    /** Compares the bytes of keys. */
    @SuppressWarnings("ArrayRecordComponent")
    record Id(byte[] bytes) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Id id && Arrays.equals(bytes, id.bytes);
        }

        @Override
        public int hashCode() {
            return KeyBytes.hash(bytes, 0, bytes.length);
        }
    }

    OpenKey(Id id, EventLog log, KeyMatcher matcher) {
        this.id = id;
        this.log = log;
        this.matcher = matcher;
    }

    long heapBytes() {
        return KEY_BYTES
                + EVENT_BYTES * Math.max(log.size(), matcher.heldEvents())
                + ObjectSizes.heapBytes((int) Math.min(Integer.MAX_VALUE, log.valueBytes()));
    }
}
