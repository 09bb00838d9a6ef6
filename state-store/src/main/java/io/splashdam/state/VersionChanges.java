package io.splashdam.state;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the changes of a versioned or external store since the last commit, in the order in which they were made. The changelog
 * contains each version, not only the last one of each key.
 *
 * <pre>
 *   time:8  streamTime:8  keyLength:4  valueLength:4, -1 for a deletion  key  value
 * </pre>
 *
 * <p>Owned by the task's thread. Its size counts towards the store's limit on the heap, so a full store causes a
 * commit.
 */
public final class VersionChanges {
    /**
     * The header of a change that has not advanced the store to its timestamp, because of the store's
     * clock. It has the time of the store in milliseconds, as text.
     */
    public static final String STREAM_TIME = "splashdam.stream.time";

    private static final int KEY_AT = 2 * Long.BYTES + 2 * Integer.BYTES;

    private final ByteSink bytes = new ByteSink(1024);
    private int count;

    /** Receives changes. The arrays are valid during the call only. */
    @FunctionalInterface
    public interface ChangeReceiver {
        /**
         * Called for each change.
         *
         * @param streamTimeMs the time of the store after the change
         * @param valueLength negative if the key was deleted at this time
         */
        void accept(
                long timeMs, long streamTimeMs, byte[] bytes, int keyAt, int keyLength, int valueAt, int valueLength);
    }

    public void add(
            long timeMs,
            long streamTimeMs,
            byte[] key,
            int keyAt,
            int keyLength,
            byte[] value,
            int valueAt,
            int valueLength) {
        bytes.writeLong(timeMs);
        bytes.writeLong(streamTimeMs);
        bytes.writeInt(keyLength);
        bytes.writeInt(valueLength);
        bytes.write(key, keyAt, keyLength);
        if (valueLength > 0) {
            bytes.write(value, valueAt, valueLength);
        }
        count++;
    }

    /** Adds a change. A null value is a deletion. */
    public void add(long timeMs, byte[] key, byte @Nullable [] value) {
        add(timeMs, timeMs, key, 0, key.length, value == null ? key : value, 0, value == null ? -1 : value.length);
    }

    /** Returns the number of changes. */
    public int count() {
        return count;
    }

    public long sizeBytes() {
        return bytes.size();
    }

    /** Calls {@code sink} for each change. */
    public void forEach(ChangeReceiver sink) {
        ByteBuffer view = ByteBuffer.wrap(bytes.array(), 0, bytes.size());
        int at = 0;
        while (at < bytes.size()) {
            long timeMs = view.getLong(at);
            int keyLength = view.getInt(at + 2 * Long.BYTES);
            int valueLength = view.getInt(at + 2 * Long.BYTES + Integer.BYTES);
            int valueAt = at + KEY_AT + keyLength;
            sink.accept(
                    timeMs, view.getLong(at + Long.BYTES), bytes.array(), at + KEY_AT, keyLength, valueAt, valueLength);
            at = valueAt + Math.max(0, valueLength);
        }
    }

    public void clear() {
        bytes.clear();
        count = 0;
    }
}
