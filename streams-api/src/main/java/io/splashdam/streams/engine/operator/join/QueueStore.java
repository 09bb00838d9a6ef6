package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a key-value store whose first entries are read again and again. It keeps a sorted copy of these, the <i>head</i>, so
 * that most cursors and lookups need no access to the store (docs/internals/design/operators.md).
 *
 * <pre>
 *   keys ─►  | head, which has all entries before the end | further entries, only in the store |
 *                                                         ▲ end
 * </pre>
 *
 * <p>Owned by the task's thread. Nothing else may write the store. No array that is passed or returned may be modified.
 */
final class QueueStore {
    private static final long MAX_HEAD_BYTES = 1 << 20;

    /** The heap that an entry of the head needs apart from its bytes. */
    private static final int ENTRY_BYTES = 80;

    private final RawStore store;
    private final long maxHeadBytes;
    private final NavigableMap<byte[], byte[]> head = new TreeMap<>(Arrays::compareUnsigned);
    private long headBytes;

    /** Null if the head has all entries. */
    private byte @Nullable [] end = {};

    QueueStore(RawStore store) {
        this.store = store;
        this.maxHeadBytes = Math.min(MAX_HEAD_BYTES, store.maxUncommittedBytes() / 4);
    }

    byte @Nullable [] get(byte[] key) {
        return belongsToHead(key) ? head.get(key) : store.get(key);
    }

    /** Adds the value of a key that has none. */
    void add(byte[] key, byte[] value) {
        store.putNew(key, value);
        copyToHead(key, value);
    }

    void replace(byte[] key, byte[] value) {
        store.put(key, value);
        copyToHead(key, value);
    }

    void delete(byte[] key) {
        store.delete(key);
        headBytes -= heapBytes(key, head.remove(key));
    }

    private boolean belongsToHead(byte[] key) {
        return end == null || Arrays.compareUnsigned(key, end) < 0;
    }

    private void copyToHead(byte[] key, byte[] value) {
        if (!belongsToHead(key)) {
            return;
        }
        headBytes += heapBytes(key, value) - heapBytes(key, head.put(key, value));
        while (headBytes > maxHeadBytes) {
            Map.Entry<byte[], byte[]> last = head.pollLastEntry();
            headBytes -= heapBytes(last.getKey(), last.getValue());
            end = last.getKey();
        }
    }

    private static long heapBytes(byte[] key, byte @Nullable [] value) {
        return value == null ? 0 : (long) ENTRY_BYTES + key.length + value.length;
    }

    /** Returns all entries in the order of their keys. The store must not change while the cursor is open. */
    StateCursor all() {
        if (end != null && headBytes <= maxHeadBytes / 2) {
            fillHead(end);
        }
        return new Cursor();
    }

    private void fillHead(byte[] from) {
        end = null;
        try (StateCursor further = new PagedCursor(store, from)) {
            while (end == null && further.next()) {
                if (headBytes + heapBytes(further.key(), further.value()) <= maxHeadBytes) {
                    copyToHead(further.key(), further.value());
                } else {
                    // Adding the entry and removing it again would break a cursor that is open.
                    end = further.key();
                }
            }
        }
    }

    /** Returns the head, and then continues in the store. */
    private final class Cursor implements StateCursor {
        private final Iterator<Map.Entry<byte[], byte[]>> inHead =
                head.entrySet().iterator();
        private @Nullable StateCursor further;
        private byte[] key = {};
        private byte[] value = {};

        @Override
        public boolean next() {
            if (inHead.hasNext()) {
                Map.Entry<byte[], byte[]> entry = inHead.next();
                key = entry.getKey();
                value = entry.getValue();
                return true;
            }
            if (further == null && end != null) {
                further = new PagedCursor(store, end);
            }
            if (further == null || !further.next()) {
                return false;
            }
            key = further.key();
            value = further.value();
            return true;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public byte[] value() {
            return value;
        }

        @Override
        public void close() {
            if (further != null) {
                further.close();
            }
        }
    }
}
