package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.StoreExpiry;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.serde.SerdeMismatch;
import io.splashdam.state.ByteSink;
import io.splashdam.state.Expiry;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StoreShape;
import io.splashdam.state.VersionedStore;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * The state of an operator that keeps a table. It finds the slots for the keys of a batch and forwards changes, either
 * each one at once or the last one of each key at the commit. Changes carry the replaced value if a downstream operator
 * needs it.
 *
 * <pre>
 *   value in the store   [ timestamp:8 | value ]
 * </pre>
 *
 * <p>In a versioned store, a slot holds the latest version of its key. A late change is stored as an older version and
 * forwarded as {@linkplain RecordBatch#isSuperseded superseded}.
 *
 * <p>Owned by the task's thread.
 */
public final class TableState {
    public static final int TIMESTAMP_BYTES = Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final KeyValueStore store;
    /** Null if rows are kept until they are deleted. */
    private final @Nullable StoreExpiry expiry;
    /** The versions of the store's entries. Null if the store has only the last value of each key. */
    private final @Nullable VersionedStore versions;

    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final Output output;
    private final TaskProgress taskProgress;
    private final boolean isCaching;
    private final boolean isOldValueSent;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final RecordBatch out = new RecordBatch();
    private final ByteSink oldValue = new ByteSink(256);
    private boolean hasOldValue;
    /** The end of the validity of the version that was stored last, as returned by {@link VersionedStore#put}. */
    private long validToMs = VersionedStore.VALID_TO_UNDEFINED;

    private boolean isDeletion;
    private int[] slots = new int[RecordBatch.FULL_RECORDS];
    private long streamTimeMs = Long.MIN_VALUE;

    private final CachedChanges cached;

    TableState(OperatorContext context, AggregateStore store, TableRequirements requirements) {
        this.store = context.store(store.name());
        this.expiry = expiry(context, this.store);
        this.versions =
                this.store.spec().shape().kind() == StoreShape.Kind.VERSIONED ? new VersionedStore(this.store) : null;
        this.keySerde = context.keyCodec(store.name(), store.keySerde());
        this.valueSerde = context.valueCodec(store.name(), store.valueSerde());
        this.output = context.output();
        this.taskProgress = context.progress();
        this.isCaching = context.isCaching() && store.isCached() && versions == null;
        context.declareTable(store.name(), isCaching);
        this.isOldValueSent = requirements.isOldValueRequired();
        this.cached = CachedChanges.of(context, this.store);
        if (isOldValueSent && isCaching) {
            this.store.keepCommittedValues();
        }
        clear();
    }

    private static @Nullable StoreExpiry expiry(OperatorContext context, KeyValueStore store) {
        Expiry expiry = store.expiry();
        if (expiry == null) {
            return null;
        }
        expiry.setDeletedByTable();
        return new StoreExpiry(context, store, expiry);
    }

    Codec<?> valueSerde() {
        return valueSerde;
    }

    /**
     * Finds the slots of all rows that have a key and a value, and loads them with one lookup. Rows without a key or a
     * value are dropped and get -1.
     */
    int[] slots(RecordBatch in) {
        return slots(in, true);
    }

    /**
     * Finds and loads the slots of all rows that have a key.
     *
     * @param isValueNeeded false if rows without a value get a slot as well
     */
    int[] slots(RecordBatch in, boolean isValueNeeded) {
        int count = in.count();
        if (slots.length < count) {
            slots = new int[count];
        }
        Column keys = in.keys();
        Column values = in.values();
        boolean areFound = versions == null
                && !(isValueNeeded && values.hasNull())
                && keys.findSlots(store, keySerde, count, slots);
        for (int row = 0; row < count; row++) {
            streamTimeMs = Math.max(streamTimeMs, in.timestampMs(row));
            if (keys.isNull(row) || (isValueNeeded && values.isNull(row))) {
                slots[row] = -1;
                taskProgress.recordDropped();
            } else if (!areFound) {
                slots[row] = slot(in, keys, row);
            }
        }
        store.load();
        return slots;
    }

    private int slot(RecordBatch in, Column keys, int row) {
        if (keys.hasBytes(row, keySerde)) {
            return slot(keys.bytes(), keys.at(row), keys.length(row));
        }
        in.currentRow(row);
        key.clear();
        keys.serialize(row, keySerde, key);
        return slot(key.array(), 0, key.size());
    }

    private int slot(byte[] bytes, int at, int length) {
        return versions == null ? store.slot(bytes, at, length) : versions.latestSlot(bytes, at, length);
    }

    /**
     * Called before a row is read or updated. Deletes the current value first if it has expired at the timestamp of the
     * record, and forwards the deletion.
     */
    void expireIfDue(int slot, RecordBatch in, int row) {
        if (expiry != null) {
            expiry.advanceTo(in.timestampMs(row));
            if (expiry.isExpired(slot)) {
                deleteExpired(expiry, slot);
            }
        }
    }

    private void deleteExpired(StoreExpiry rows, int slot) {
        long expiryMs = rows.expiresAtMs(timestampMs(slot, 0));
        copyOldValue(slot);
        store.delete(slot);
        cached.onExpiry(slot);
        if (!isCaching) {
            add(slot, true);
            addOldValue(hasOldValue ? oldValue.array() : null, 0, oldValue.size());
            out.endRow(expiryMs, OperatorFailure.NO_ORIGIN);
            if (out.isFull()) {
                forward();
            }
        }
    }

    private void deleteAllExpired(StoreExpiry rows) {
        int count = rows.findExpired();
        for (int i = 0; i < count; i++) {
            // A slot may be returned twice.
            if (store.isPresent(rows.slot(i))) {
                deleteExpired(rows, rows.slot(i));
            }
        }
        streamTimeMs = Math.max(streamTimeMs, rows.timeMs());
        forward();
    }

    /** Returns true if the next commit has expired rows to delete; see {@link Operator#onWatermark}. */
    boolean onWatermark(long watermarkMs) {
        return expiry != null && expiry.onWatermark(watermarkMs);
    }

    KeyValueStore store() {
        return store;
    }

    public static long readLong(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    public static void writeLong(byte[] bytes, int at, long value) {
        LONG.set(bytes, at, value);
    }

    /** Returns the timestamp of a slot's value, or {@code otherwise} if it has no value. */
    long timestampMs(int slot, long otherwise) {
        return store.isPresent(slot) ? readLong(store.arena(), store.valueAt(slot)) : otherwise;
    }

    /** Returns a slot's value as an object, or null if it has none. */
    @Nullable
    Object value(int slot) {
        return store.isPresent(slot)
                ? valueSerde.deserialize(
                        store.arena(), store.valueAt(slot) + TIMESTAMP_BYTES, store.valueLength(slot) - TIMESTAMP_BYTES)
                : null;
    }

    /**
     * Sets the value of a slot, or deletes it if {@code next} is null. Call {@link #copyOldValue} before this method,
     * and {@link #changed} after it.
     */
    void put(int slot, @Nullable Object next, long timestampMs) {
        if (versions != null) {
            value.clear();
            if (next != null) {
                SerdeMismatch.write(valueSerde, next, value);
            }
            putVersion(versions, slot, next == null, timestampMs);
            return;
        }
        if (next == null) {
            store.delete(slot);
            return;
        }
        value.clear();
        value.writeLong(timestampMs);
        SerdeMismatch.write(valueSerde, next, value);
        store.put(slot, value.array(), 0, value.size());
    }

    /**
     * Sets the value of a slot to that of a row. The value is copied without deserializing it if the serdes are equal.
     */
    void put(int slot, Column from, int row, long timestampMs) {
        if (versions != null) {
            value.clear();
            if (!from.isNull(row)) {
                from.serialize(row, valueSerde, value);
            }
            putVersion(versions, slot, from.isNull(row), timestampMs);
            return;
        }
        if (from.isNull(row)) {
            store.delete(slot);
            return;
        }
        value.clear();
        value.writeLong(timestampMs);
        from.serialize(row, valueSerde, value);
        store.put(slot, value.array(), 0, value.size());
    }

    /** Stores a version for the key of a slot. The slot itself does not change if the key has a later version. */
    private void putVersion(VersionedStore into, int slot, boolean deletes, long timestampMs) {
        int prefixBytes = VersionedStore.prefixBytes();
        isDeletion = deletes;
        validToMs = into.put(
                store.arena(),
                store.keyAt(slot) + prefixBytes,
                store.keyLength(slot) - prefixBytes,
                timestampMs,
                value.array(),
                0,
                deletes ? -1 : value.size());
        if (validToMs == VersionedStore.NOT_PUT) {
            taskProgress.recordDropped();
        }
    }

    /**
     * Like {@link #copyOldValue(int)}, but a slot without a value counts as one with the value {@code initial}. This is
     * how aggregations of streams work in Kafka Streams.
     */
    void copyOldValue(int slot, @Nullable Object initial) {
        copyOldValue(slot);
        if (isOldValueSent && !isCaching && !hasOldValue && initial != null) {
            SerdeMismatch.write(valueSerde, initial, oldValue);
            hasOldValue = true;
        }
    }

    /**
     * Copies the current value of a slot, which the next change replaces. Does nothing if no downstream operator needs
     * replaced values.
     */
    void copyOldValue(int slot) {
        if (!isOldValueSent || isCaching) {
            return;
        }
        oldValue.clear();
        hasOldValue = store.isPresent(slot);
        if (hasOldValue) {
            oldValue.write(
                    store.arena(), store.valueAt(slot) + TIMESTAMP_BYTES, store.valueLength(slot) - TIMESTAMP_BYTES);
        }
    }

    /** Copies the replaced value of an incoming change, which may differ from the value of the slot. */
    void copyIncomingOldValue(RecordBatch in, int row) {
        Column old = in.oldValues();
        oldValue.clear();
        hasOldValue = isOldValueSent && !isCaching && old != null && !old.isNull(row);
        if (hasOldValue && old != null) {
            old.serialize(row, valueSerde, oldValue);
        }
    }

    /** Forwards the new value of a slot, unless only the last value of each commit is forwarded. */
    void changed(int slot, RecordBatch in, int row, long timestampMs) {
        if (isCaching) {
            cached.onWrite(slot, in, row);
            if (!store.isPresent(slot)) {
                cached.onDeletion(slot, in.timestampMs(row));
            }
            return;
        }
        if (versions != null) {
            if (validToMs == VersionedStore.NOT_PUT) {
                return;
            }
            addVersion(slot);
        } else {
            add(slot, true);
        }
        addOldValue(hasOldValue ? oldValue.array() : null, 0, oldValue.size());
        out.endRow(timestampMs, in.origin(row));
        out.setLastHeaders(in.headers(row));
        if (versions != null && validToMs != VersionedStore.VALID_TO_UNDEFINED) {
            out.markLastSuperseded();
        }
        if (out.isFull()) {
            forward();
        }
    }

    /** Completes a batch and forwards its changes. */
    void forward() {
        if (out.count() > 0) {
            output.forward(out);
            clear();
        }
    }

    private void clear() {
        out.clear();
        out.keys().serde(keySerde);
        out.values().serde(valueSerde);
        if (isOldValueSent) {
            out.beginOldValues().serde(valueSerde);
        }
    }

    /** Forwards all changes since the last commit. Keys and values are not copied from the store. */
    void flush() {
        if (expiry != null) {
            deleteAllExpired(expiry);
        }
        if (!isCaching) {
            return;
        }
        int count = cached.beginFlush();
        int next = 0;
        while (next < count) {
            clear();
            out.keys().borrow(store.arena(), keySerde);
            out.values().borrow(store.arena(), valueSerde);
            for (; next < count && !out.isFull(); next++) {
                flush(cached.slot(next));
            }
            output.forward(out);
        }
        cached.endFlush();
        clear();
    }

    private void flush(int slot) {
        boolean isPresent = store.isPresent(slot);
        if (!isPresent && !store.wasPresent(slot)) {
            // The value was added and deleted since the last commit.
            return;
        }
        byte[] replaced = isOldValueSent ? store.committedValue(slot) : null;
        add(slot, false);
        addOldValue(replaced, TIMESTAMP_BYTES, replaced == null ? 0 : replaced.length - TIMESTAMP_BYTES);
        // The deletion of an expired row has no record, so stream time is used.
        out.endRow(
                isPresent ? timestampMs(slot, 0) : cached.deletedAtMs(slot, streamTimeMs), OperatorFailure.NO_ORIGIN);
        out.setLastHeaders(cached.headers(slot));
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

    /** Adds the stored version to the output. The slot may hold a later one. */
    private void addVersion(int slot) {
        int prefixBytes = VersionedStore.prefixBytes();
        out.keys().addBytes(store.arena(), store.keyAt(slot) + prefixBytes, store.keyLength(slot) - prefixBytes);
        if (isDeletion) {
            out.values().addNull();
        } else {
            out.values().addBytes(value.array(), 0, value.size());
        }
    }

    private void add(int slot, boolean isCopied) {
        byte[] arena = store.arena();
        int keyAt = store.keyAt(slot);
        if (isCopied) {
            out.keys().addBytes(arena, keyAt, store.keyLength(slot));
        } else {
            out.keys().addSlice(keyAt, store.keyLength(slot));
        }
        if (!store.isPresent(slot)) {
            out.values().addNull();
            return;
        }
        int valueAt = store.valueAt(slot) + TIMESTAMP_BYTES;
        int valueLength = store.valueLength(slot) - TIMESTAMP_BYTES;
        if (isCopied) {
            out.values().addBytes(arena, valueAt, valueLength);
        } else {
            out.values().addSlice(valueAt, valueLength);
        }
    }
}
