package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.StoreShape;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.KeySlots;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.CachedChanges;
import io.splashdam.streams.engine.operator.table.StoredFields;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import java.util.List;
import java.util.Objects;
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
    private final RawStore store;
    private final Codec<?> keySerde;
    private final Codec<?> windowedSerde;
    private final StoreValues values;
    private final Output output;
    private final TaskProgress progress;
    private final boolean isCaching;
    private final boolean isInitialValueOld;
    private final boolean isOnClose;
    private final boolean mayKeepExpired;
    private final boolean isOldValueSent;
    private final int keyFrontBytes;
    private final int keyBackBytes;
    private final int valueFrontBytes;
    private final KeySlots slots;
    private final CachedChanges cached;
    private final Row flushed = Row.reusable();

    /** The time in the key of the latest window, if a watermark waits for its result. */
    private long latestMs = TaskProgress.NONE;

    private boolean isLatestRestored;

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
        this.slots = new KeySlots(store, keySerde);
        this.windowedSerde = windowedSerde;
        this.values = new StoreValues(store, valueSerde);
        this.output = context.output();
        this.progress = context.progress();
        this.cached = CachedChanges.of(context, store);
        this.isOnClose = changes.emit() == Emit.ON_WINDOW_CLOSE;
        this.isCaching = isOnClose || (changes.requirements().allowsCache(context) && spec.isCached());
        this.isInitialValueOld = context.isInitialValueOld(spec.isCached());
        context.declareTable(spec.name(), isCaching && !isOnClose);
        this.isOldValueSent = changes.requirements().isOldValueRequired();
        if (isCaching && isOldValueSent && !isOnClose) {
            store.keepCommittedValues();
        }
        // Expired sessions would be merged until the next restart. Expired windows only help a lagging stream of a
        // cogroup.
        boolean isExact = progress.usesWatermarks()
                || (store.time().hasClock() && store.spec().shape().kind() == StoreShape.Kind.SESSION);
        this.mayKeepExpired = changes.requirements().hasCache(context) && spec.isCached() && !isExact;
        if (!isOnClose) {
            keepExpired();
        } else if (store.time().hasClock()) {
            store.time().keepRestored();
        }
        StoreShape shape = store.spec().shape();
        this.keyFrontBytes = shape.prefixBytes();
        this.keyBackBytes = shape.kind() == StoreShape.Kind.WINDOW ? Integer.BYTES : 0;
        this.valueFrontBytes = store.spec().layout().prefixBytes();
    }

    /**
     * Keeps expired windows if the store has a cache (docs/internals/design/stores.md). Of the final results, only time
     * windows have one.
     */
    void keepExpired() {
        if (mayKeepExpired) {
            store.time().keepExpired();
        }
    }

    /**
     * Lets watermarks and the limits of joins wait for the results of open windows. Both times are starts of windows, or
     * ends of sessions. No result has a timestamp before that of its window.
     *
     * @param storedMs finds the latest window in the store
     * @param firstOpenMs returns the earliest window that can be open
     */
    void declareWindows(EventClock clock, LongSupplier storedMs, LongSupplier firstOpenMs) {
        // Closed windows can change while they are retained, because a record can merge closed sessions.
        long retentionMs = store.spec().shape().retentionMs();
        clock.declareOpen(
                () -> Math.min(firstOpenMs.getAsLong(), Math.max(0, store.time().streamTimeMs()) - retentionMs),
                retentionMs);
        if (isOnClose) {
            clock.declareHeld(() -> {
                latestMs = isLatestRestored ? latestMs : storedMs.getAsLong();
                isLatestRestored = true;
                long openMs = Math.max(0, firstOpenMs.getAsLong());
                return latestMs >= openMs ? openMs : HeldTimes.NOTHING;
            });
        }
    }

    /**
     * Returns the time that closes the windows of the oldest segment with open ones; see {@link Operator#nextClosingMs}.
     *
     * @param openMs for how long a window stays open after the time in its key
     */
    long nextClosingMs(long streamTimeMs, long openMs) {
        long endMs = isOnClose ? store.time().endOfOlderSegmentMs(Math.max(0, streamTimeMs - openMs)) : -1;
        return endMs < 0 || endMs + openMs < 0 ? Long.MAX_VALUE : endMs + openMs;
    }

    RawStore store() {
        return store;
    }

    /** Returns the serialized key of a row, which must have one. It is valid until the next call. */
    Field key(Row in) {
        return slots.bytes(in.key());
    }

    /** Returns the slot of a key's window, or -1 if its segment has expired. */
    int slot(Field key, RawWindowStore windows, long startMs) {
        return slots.slot(key, windows, startMs);
    }

    /** Returns true if announced keys are those of this table, and have their timestamps. */
    boolean canReadAhead(NextKeys keys) {
        return keys.hasTimestamps() && keys.areKeysOf(store, keySerde);
    }

    /** Returns the value of a loaded slot as an object, or null if it has none. */
    @Nullable
    Object value(int slot) {
        return values.get(slot);
    }

    /** Sets the value of a slot, or deletes it if {@code next} is null. Sessions are stored without a timestamp. */
    void put(int slot, Field next, long timestampMs) {
        if (next.isNull()) {
            store.delete(slot);
            return;
        }
        StoredFields.put(values, slot, next, timestampMs);
        if (isLatestRestored) {
            latestMs = Math.max(latestMs, windowMs(slot));
        }
    }

    /**
     * Returns a copy of a slot's value as the old value of its next change. Copies nothing if that is not needed.
     *
     * @param initial see {@link OperatorContext#isInitialValueOld}
     */
    Field oldValue(int slot, @Nullable Object initial) {
        if (!isOldValueSent || isCaching) {
            return Field.NULL;
        }
        return StoredFields.copyOr(values, slot, isInitialValueOld ? initial : null);
    }

    /**
     * Forwards the new value of a slot, unless only the last value of each commit or the final one is forwarded.
     *
     * @param own the window if the application has defined it, because it cannot be read from the key's bytes
     */
    void changed(int slot, Row in, @Nullable Window own, Field next, Field old, long timestampMs) {
        if (!isCaching) {
            Field windowed = own == null
                    ? copyOfKey(slot)
                    : Field.of(new Windowed<>(Objects.requireNonNull(in.key().get()), own));
            forward(windowed, next, old, timestampMs, in.headers(), in.origin());
        } else if (!isOnClose) {
            cached.onWrite(slot, in);
            if (next.isNull()) {
                cached.onDeletion(slot, in.timestampMs());
            }
        }
    }

    /** Like {@link #changed}, for a session. As in Kafka Streams, it has headers only if it comes from the cache. */
    void sessionChanged(int slot, Row in, @Nullable Object next, Field old, long endMs) {
        if (!isCaching) {
            forward(copyOfKey(slot), Field.of(next), old, endMs, List.of(), in.origin());
        } else if (!isOnClose) {
            cached.onWrite(slot, in);
        }
    }

    /**
     * Forwards the result of a window that has closed.
     *
     * @param storedKey the key as it is in the store
     * @param stored the value as it is in the store
     */
    void emitFinal(byte[] storedKey, byte[] stored, long timestampMs, @Nullable Origin origin, List<Header> headers) {
        forward(
                Field.of(storedKey, keyFrontBytes, storedKey.length - keyFrontBytes - keyBackBytes, windowedSerde),
                Field.of(stored, valueFrontBytes, stored.length - valueFrontBytes, values.codec()),
                Field.NULL,
                timestampMs,
                headers,
                origin);
    }

    private void forward(
            Field windowed, Field next, Field old, long timestampMs, List<Header> headers, @Nullable Origin origin) {
        output.forward(new Row(windowed, next, isOldValueSent ? old : null, timestampMs, headers, origin, false));
    }

    boolean isOnClose() {
        return isOnClose;
    }

    /** Forwards the cached changes. */
    void flush() {
        if (isCaching && !isOnClose) {
            cached.flush(this::forwardCached);
        }
    }

    private void forwardCached(int slot, @Nullable Origin origin, List<Header> headers) {
        // A negative first byte marks an entry that holds a time, not a window.
        boolean isWindow = store.keys()[store.keyAt(slot)] >= 0;
        if (isWindow && (store.isPresent(slot) || store.wasPresent(slot))) {
            int length = store.keyLength(slot) - keyFrontBytes - keyBackBytes;
            flushed.key().wrap(store.keys(), store.keyAt(slot) + keyFrontBytes, length, windowedSerde);
            flushed.reuse(timeMs(slot), headers, origin);
            StoredFields.forward(flushed, values, slot, isOldValueSent, output);
        }
    }

    private Field copyOfKey(int slot) {
        int length = store.keyLength(slot) - keyFrontBytes - keyBackBytes;
        return Field.copyOf(store.keys(), store.keyAt(slot) + keyFrontBytes, length, windowedSerde);
    }

    /** Reads a {@linkplain #copyOfValue copy} again, because a function may have changed its object. */
    @Nullable
    Object valueAsStored(Field copy) {
        return copy.length() < 0
                ? copy.get()
                : Field.of(copy.copyOfBytes(), values.codec()).get();
    }

    /** Returns a copy of the value of a loaded slot. */
    Field copyOfValue(int slot) {
        return StoredFields.copy(values, slot);
    }

    /**
     * Returns the timestamp of a slot's value, or that of the record that has deleted it. A session has the time of its
     * end.
     */
    private long timeMs(int slot) {
        if (store.isPresent(slot) && store.spec().layout().hasTimestamp()) {
            return store.timestampMs(slot);
        }
        return store.isPresent(slot) ? windowMs(slot) : cached.deletedAtMs(slot, windowMs(slot));
    }

    private long windowMs(int slot) {
        return store.spec()
                .shape()
                .timeMs(store.keys(), store.keyAt(slot) + keyFrontBytes, store.keyLength(slot) - keyFrontBytes);
    }

    EmittedTime emittedTime(LongSupplier readStored, LongConsumer writeStored) {
        return new EmittedTime(progress, store.name(), readStored, writeStored);
    }
}
