package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The records of a left or outer join that have not found a match yet. The records of both sides are ordered by
 * timestamp, in the format of Kafka Streams.
 *
 * <pre>
 *   key     time:8  isLeft:1  key
 *   value   1:1  count:4  ( length:4  isLeft:1  value )*
 * </pre>
 *
 * <p>Owned by the task's thread. Both sides of a join share one instance.
 */
final class WaitingRecords {
    static final int KEY_AT = Long.BYTES + 1;
    private static final byte VARIABLE_SIZES = 1;

    private final QueueStore store;
    private final ByteSink sink = new ByteSink(256);

    WaitingRecords(RawStore store) {
        this.store = new QueueStore(store);
    }

    private byte[] composed(long timestampMs, boolean isLeft, byte[] key) {
        return ByteBuffer.allocate(KEY_AT + key.length)
                .putLong(timestampMs)
                .put((byte) (isLeft ? 1 : 0))
                .put(key)
                .array();
    }

    void add(long timestampMs, boolean isLeft, byte[] key, byte[] value, int valueLength) {
        byte[] at = composed(timestampMs, isLeft, key);
        byte[] before = store.get(at);
        int count = before == null ? 0 : ByteBuffer.wrap(before).getInt(1);
        sink.clear();
        sink.writeByte(VARIABLE_SIZES);
        sink.writeInt(count + 1);
        if (before != null) {
            sink.write(before, 1 + Integer.BYTES, before.length - 1 - Integer.BYTES);
        }
        sink.writeInt(valueLength + 1);
        sink.writeByte(isLeft ? 1 : 0);
        sink.write(value, 0, valueLength);
        byte[] list = Arrays.copyOf(sink.array(), sink.size());
        if (before == null) {
            store.add(at, list);
        } else {
            store.replace(at, list);
        }
    }

    /** Removes all records with this timestamp, side and key, because one of them has found a match. Returns false if none was waiting. */
    boolean removeMatched(long timestampMs, boolean isLeft, byte[] key) {
        byte[] at = composed(timestampMs, isLeft, key);
        boolean isWaiting = store.get(at) != null;
        if (isWaiting) {
            store.delete(at);
        }
        return isWaiting;
    }

    void delete(Waiting waiting) {
        store.delete(waiting.stored());
    }

    Cursor cursor() {
        return new Cursor(store.all());
    }

    /** The records with the same timestamp, side and key, in the order of their arrival. */
    record Waiting(long timestampMs, boolean isLeft, byte[] stored, byte[] list) {
        byte[] key() {
            return Arrays.copyOfRange(stored, KEY_AT, stored.length);
        }

        int count() {
            return ByteBuffer.wrap(list).getInt(1);
        }

        List<byte[]> values() {
            ByteBuffer in = ByteBuffer.wrap(list);
            in.get();
            int count = in.getInt();
            List<byte[]> values = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                byte[] value = new byte[in.getInt() - 1];
                in.get();
                in.get(value);
                values.add(value);
            }
            return values;
        }
    }

    /** Iterates in the order of timestamps. If timestamps are equal, records of the right side come first. */
    static final class Cursor implements AutoCloseable {
        private final StateCursor cursor;

        private Cursor(StateCursor cursor) {
            this.cursor = cursor;
        }

        boolean next() {
            return cursor.next();
        }

        Waiting waiting() {
            byte[] stored = cursor.key();
            return new Waiting(ByteBuffer.wrap(stored).getLong(), stored[Long.BYTES] != 0, stored, cursor.value());
        }

        @Override
        public void close() {
            cursor.close();
        }
    }
}
