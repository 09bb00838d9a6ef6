package io.splashdam.engine.operator.window;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.table.AggregateStore;
import io.splashdam.engine.operator.table.CachedChanges;
import io.splashdam.engine.operator.table.TableState;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.time.Emit;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StoreShape;
import io.splashdam.streams.kstream.Windowed;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the changes of a windowed aggregation. Each slot of the store becomes a record with the windowed key.
 *
 * <pre>
 *   slot    [ segment:8 | key start:8 | sequence:4 ]  →  key of the record: key start:8
 *           [ segment:8 | key end:8 start:8 ]         →                     key end:8 start:8
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class WindowedTable {
    private final KeyValueStore store;
    private final Codec<?> keySerde;
    private final Codec<?> windowedSerde;
    private final Codec<?> valueSerde;
    private final Output output;
    private final TaskProgress progress;
    private final boolean isCaching;
    private final boolean isOnClose;
    private final boolean isOldValueSent;
    private final int keyFrontBytes;
    private final int keyBackBytes;
    private final int valueFrontBytes;
    private final ByteSink key = new ByteSink(64);
    private final RecordBatch out = new RecordBatch();
    private final ByteSink oldValue = new ByteSink(256);
    private final CachedChanges cached;
    private boolean hasOldValue;
    private byte[] keyBytes = {};
    private int keyAt;
    private int keyLength;

    /**
     * Creates the table for the store that {@code spec} names.
     *
     * @param keySerde the serde of the keys without their windows
     * @param windowedSerde the serde of the windowed keys, used for the forwarded records
     */
    WindowedTable(
            OperatorContext context,
            AggregateStore spec,
            Codec<?> keySerde,
            Codec<?> windowedSerde,
            Codec<?> valueSerde,
            WindowedChanges changes) {
        this.store = context.store(spec.name());
        this.keySerde = keySerde;
        this.windowedSerde = windowedSerde;
        this.valueSerde = valueSerde;
        this.output = context.output();
        this.progress = context.progress();
        this.cached = CachedChanges.of(context, store);
        this.isOnClose = changes.emit() == Emit.ON_WINDOW_CLOSE;
        this.isCaching = isOnClose || (context.isCaching() && spec.isCached());
        context.declareTable(spec.name(), isCaching && !isOnClose);
        this.isOldValueSent = changes.requirements().isOldValueRequired();
        if (isCaching && isOldValueSent && !isOnClose) {
            store.keepCommittedValues();
        }
        StoreShape shape = store.spec().shape();
        this.keyFrontBytes = shape.prefixBytes();
        this.keyBackBytes = shape.kind() == StoreShape.Kind.WINDOW ? Integer.BYTES : 0;
        this.valueFrontBytes = store.spec().layout().prefixBytes();
        clear();
    }

    KeyValueStore store() {
        return store;
    }

    /**
     * Reads the key of a row, which must not be null. It is then available as {@link #keyBytes}, {@link #keyAt} and
     * {@link #keyLength}.
     */
    void readKey(RecordBatch in, int row) {
        Column keys = in.keys();
        if (keys.hasBytes(row, keySerde)) {
            keyBytes = keys.bytes();
            keyAt = keys.at(row);
            keyLength = keys.length(row);
            return;
        }
        in.currentRow(row);
        key.clear();
        keys.serialize(row, keySerde, key);
        keyBytes = key.array();
        keyAt = 0;
        keyLength = key.size();
    }

    byte[] copyOfKey() {
        return Arrays.copyOfRange(keyBytes, keyAt, keyAt + keyLength);
    }

    byte[] keyBytes() {
        return keyBytes;
    }

    int keyAt() {
        return keyAt;
    }

    int keyLength() {
        return keyLength;
    }

    /**
     * Returns true if the store has already deleted the segment of {@code timeMs}. The store's time may be ahead of the
     * operator's stream time, because it was advanced before a restart or by another stream.
     *
     * @param storeTimeMs the current time of the store
     */
    boolean isExpired(long timeMs, long storeTimeMs) {
        StoreShape shape = store.spec().shape();
        return timeMs / shape.segmentMs() < Math.max(0, storeTimeMs - shape.retentionMs()) / shape.segmentMs();
    }

    /** Returns true if nothing is forwarded before the commit. */
    boolean isCaching() {
        return isCaching;
    }

    /**
     * Copies the current value of a slot, which the next change replaces. Does nothing if no downstream operator needs
     * replaced values.
     *
     * @param initial the replaced value if the slot has none
     */
    // The topology determines the types. If they do not match, the exception names this operator.
    @SuppressWarnings("unchecked")
    void copyOldValue(int slot, @Nullable Object initial) {
        if (!isOldValueSent || isCaching) {
            return;
        }
        oldValue.clear();
        hasOldValue = store.isPresent(slot) || initial != null;
        if (store.isPresent(slot)) {
            oldValue.write(
                    store.arena(), store.valueAt(slot) + valueFrontBytes, store.valueLength(slot) - valueFrontBytes);
        } else if (initial != null) {
            ((Codec<Object>) valueSerde).serialize(initial, oldValue);
        }
    }

    /** Notes that the next change does not replace any value. */
    void clearOldValue() {
        oldValue.clear();
        hasOldValue = false;
    }

    private void addOldValue(byte @Nullable [] bytes, int at, int length) {
        Column old = out.oldValues();
        if (old == null) {
            return;
        }
        if (bytes == null) {
            old.addNull();
        } else {
            old.addBytes(bytes, at, length);
        }
    }

    /** Forwards the new value of a slot, unless only the last value of each commit is forwarded. */
    void changed(int slot, long timestampMs, RecordBatch in, int row) {
        if (!isCaching) {
            emit(slot, timestampMs, in.origin(row), in.headers(row));
        } else if (!isOnClose) {
            cached.onWrite(slot, in, row);
            if (!store.isPresent(slot)) {
                cached.onDeletion(slot, in.timestampMs(row));
            }
        }
    }

    /** Like {@link #changed}, for a window of the application's own, which cannot be read from the key's bytes. */
    void changed(Windowed<?> windowed, int slot, long timestampMs, RecordBatch in, int row) {
        if (isCaching) {
            changed(slot, timestampMs, in, row);
            return;
        }
        out.keys().addObject(windowed);
        addOldValue(hasOldValue ? oldValue.array() : null, 0, oldValue.size());
        addValue(slot, true);
        out.endRow(timestampMs, in.origin(row));
        out.setLastHeaders(in.headers(row));
        if (out.isFull()) {
            forward();
        }
    }

    /** Like {@link #changed}, for a session. As in Kafka Streams, it has headers only if it comes from the cache. */
    void changedWithoutHeaders(int slot, long timestampMs, RecordBatch in, int row) {
        if (!isCaching) {
            emit(slot, timestampMs, in.origin(row), List.of());
        } else if (!isOnClose) {
            cached.onWrite(slot, in, row);
        }
    }

    /** Forwards a copy of a slot's value. */
    void emit(int slot, long timestampMs, int origin, List<Header> headers) {
        addOldValue(hasOldValue ? oldValue.array() : null, 0, oldValue.size());
        add(slot, timestampMs, origin, true);
        out.setLastHeaders(headers);
        if (out.isFull()) {
            forward();
        }
    }

    /**
     * Forwards the result of a window that has closed.
     *
     * @param storedKey the key as it is in the store
     * @param stored the value as it is in the store
     */
    void emitFinal(byte[] storedKey, byte[] stored, long timestampMs, int origin, List<Header> headers) {
        out.keys().addBytes(storedKey, keyFrontBytes, storedKey.length - keyFrontBytes - keyBackBytes);
        out.values().addBytes(stored, valueFrontBytes, stored.length - valueFrontBytes);
        addOldValue(null, 0, 0);
        out.endRow(timestampMs, origin);
        out.setLastHeaders(headers);
        if (out.isFull()) {
            forward();
        }
    }

    boolean isOnClose() {
        return isOnClose;
    }

    /** Completes a batch and forwards its changes. */
    void forward() {
        output.forward(out);
        clear();
    }

    private void clear() {
        out.clear();
        out.keys().serde(windowedSerde);
        out.values().serde(valueSerde);
        if (isOldValueSent) {
            out.beginOldValues().serde(valueSerde);
        }
    }

    /** Forwards all changes since the last commit. Keys and values are not copied from the store. */
    void flush() {
        if (!isCaching || isOnClose) {
            return;
        }
        int count = cached.beginFlush();
        int next = 0;
        while (next < count) {
            clear();
            out.keys().borrow(store.arena(), windowedSerde);
            out.values().borrow(store.arena(), valueSerde);
            for (; next < count && !out.isFull(); next++) {
                int slot = cached.slot(next);
                // A negative first byte marks an entry that holds a time, not a window.
                boolean isWindow = store.arena()[store.keyAt(slot)] >= 0;
                if (isWindow && (store.isPresent(slot) || store.wasPresent(slot))) {
                    byte[] replaced = isOldValueSent ? store.committedValue(slot) : null;
                    addOldValue(replaced, valueFrontBytes, replaced == null ? 0 : replaced.length - valueFrontBytes);
                    add(slot, timeMs(slot), OperatorFailure.NO_ORIGIN, false);
                    out.setLastHeaders(cached.headers(slot));
                }
            }
            output.forward(out);
        }
        cached.endFlush();
        clear();
    }

    /**
     * Returns the timestamp of a slot's value, or that of the record that has deleted it. A session has the time of its
     * end.
     */
    private long timeMs(int slot) {
        if (store.isPresent(slot) && store.spec().layout().hasTimestamp()) {
            return TableState.readLong(store.arena(), store.valueAt(slot));
        }
        long windowMs = store.spec()
                .shape()
                .timeMs(store.arena(), store.keyAt(slot) + keyFrontBytes, store.keyLength(slot) - keyFrontBytes);
        return store.isPresent(slot) ? windowMs : cached.deletedAtMs(slot, windowMs);
    }

    private void add(int slot, long timestampMs, int origin, boolean isCopied) {
        byte[] arena = store.arena();
        int at = store.keyAt(slot) + keyFrontBytes;
        int length = store.keyLength(slot) - keyFrontBytes - keyBackBytes;
        if (isCopied) {
            out.keys().addBytes(arena, at, length);
        } else {
            out.keys().addSlice(at, length);
        }
        addValue(slot, isCopied);
        out.endRow(timestampMs, origin);
    }

    private void addValue(int slot, boolean isCopied) {
        int valueAt = store.valueAt(slot) + valueFrontBytes;
        int valueLength = store.valueLength(slot) - valueFrontBytes;
        if (!store.isPresent(slot)) {
            out.values().addNull();
        } else if (isCopied) {
            out.values().addBytes(store.arena(), valueAt, valueLength);
        } else {
            out.values().addSlice(valueAt, valueLength);
        }
    }

    EmittedTime emittedTime(LongSupplier readStored, LongConsumer writeStored) {
        return new EmittedTime(progress, store.name(), readStored, writeStored);
    }
}
