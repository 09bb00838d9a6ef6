package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StoreShape;
import io.splashdam.state.store.Expiry;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.VersionedStore;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.KeySlots;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.StoreExpiry;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The state of an operator that keeps a table. It stores changes and forwards them, either each one at once or the last
 * one of each key at the commit. Changes carry the replaced value if a downstream operator needs it.
 *
 * <pre>
 *   value in the store   [ timestamp:8 | value ]
 * </pre>
 *
 * <p>In a versioned store, a slot holds the latest version of its key. A late change is stored as an older version and
 * forwarded as {@linkplain Row#isSuperseded superseded}.
 *
 * <p>Owned by the task's thread.
 */
public final class TableState {
    public static final int TIMESTAMP_BYTES = Long.BYTES;

    /** The slot of a record that has been dropped. */
    static final int DROPPED = -1;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final RawStore store;

    /** Null if rows are kept until they are deleted. */
    private final @Nullable StoreExpiry expiry;

    /** The versions of the store's entries. Null if the store has only the last value of each key. */
    private final @Nullable VersionedStore versions;

    private final @Nullable TableHistory history;

    private final JoinTimes joinTimes;
    private final NewKeys newKeys;

    /** False for the table of a stream. A sorted event can then precede a row with the same time. */
    private final boolean precedesEvents;

    private final Codec<?> keySerde;
    private final KeySlots slots;
    private final StoreValues values;
    private final Output output;
    private final Drops drops;
    private final boolean isCaching;
    private final boolean isOldValueSent;

    /** Null if the place of a deletion among the other records may depend on when commits happen. */
    private final @Nullable Runnable deleteInOrder;

    private final boolean isInitialValueOld;
    private final CachedChanges cached;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final Row flushed = Row.reusable();
    private long streamTimeMs = Long.MIN_VALUE;

    TableState(OperatorContext context, AggregateStore store, TableRequirements requirements) {
        this.store = context.store(store.name());
        this.expiry = expiry(context, this.store);
        this.versions =
                this.store.spec().shape().kind() == StoreShape.Kind.VERSIONED ? new VersionedStore(this.store) : null;
        this.history = versions == null ? null : TableHistory.of(context, this.store);
        this.keySerde = context.keyCodec(store.name(), store.keySerde());
        this.slots = new KeySlots(this.store, keySerde);
        this.joinTimes = JoinTimes.ofTable(context, store.name(), keySerde);
        this.newKeys = NewKeys.of(context, store.name());
        this.precedesEvents = context.readsTableTopic();
        this.values = new StoreValues(this.store, context.valueCodec(store.name(), store.valueSerde()));
        this.output = context.output();
        this.drops = context.drops();
        this.isCaching = requirements.allowsCache(context) && store.isCached() && versions == null;
        context.declareTable(store.name(), isCaching);
        this.isOldValueSent = requirements.isOldValueRequired();
        this.isInitialValueOld = context.isInitialValueOld(store.isCached() && versions == null);
        this.cached = CachedChanges.of(context, this.store);
        if (isOldValueSent && isCaching) {
            this.store.keepCommittedValues();
        }
        StoreExpiry rows = expiry;
        this.deleteInOrder = rows != null && context.areResultsObserved() && context.isOrderOfTime()
                ? rows.deleteInOrder(context, slot -> deleteExpired(rows, slot))
                : null;
    }

    private static @Nullable StoreExpiry expiry(OperatorContext context, RawStore store) {
        Expiry expiry = store.expiry();
        if (expiry == null) {
            return null;
        }
        expiry.setDeletedByTable();
        StoreExpiry rows = new StoreExpiry(context, store, expiry);
        context.clock().declareHeld(rows::oldestExpiredMs);
        return rows;
    }

    public static long readLong(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    RawStore store() {
        return store;
    }

    boolean isCaching() {
        return isCaching;
    }

    /** Implements {@link Operator#readAhead}. */
    void readAhead(NextKeys keys) {
        keys.load(store, keySerde);
        if (!isCaching) {
            output.readAhead(keys);
        }
    }

    /**
     * Returns the loaded slot of a record's key, or {@link #DROPPED} if it has no key. A value that has expired at the
     * timestamp of the record is deleted first, and the deletion is forwarded.
     *
     * @param isValueNeeded true if a record without a value is dropped too
     */
    int slot(Row in, boolean isValueNeeded) {
        streamTimeMs = Math.max(streamTimeMs, in.timestampMs());
        if (in.key().isNull() || (isValueNeeded && in.value().isNull())) {
            drops.addIncomplete(in);
            return DROPPED;
        }
        int slot = versions == null ? slots.slot(in.key()) : latestSlot(versions, slots.bytes(in.key()));
        store.load();
        if (expiry != null) {
            expiry.advanceTo(in.timestampMs());
            if (expiry.isExpired(slot)) {
                deleteExpired(expiry, slot);
            }
        }
        return slot;
    }

    private static int latestSlot(VersionedStore in, Field key) {
        return in.latestSlot(key.bytes(), key.at(), key.length());
    }

    /** Reports a row that replaces a newer row, or that follows an event which needed it. The timestamp 0 declares that a row has no time. */
    void reportIfOutOfOrder(int slot, Row in) {
        if (!joinTimes.hasJoin() || in.timestampMs() == 0) {
            return;
        }
        long rowMs = timestampMs(slot, in.timestampMs());
        boolean isBehind = joinTimes.isBehind(in.timestampMs());
        if (isBehind && rowMs > in.timestampMs() && versions == null) {
            drops.addRowBehind(in, "row", rowMs);
            return;
        }
        long eventMs = joinTimes.eventThatNeededMs(in.key(), in.timestampMs(), store.isPresent(slot));
        // A row that is older than the history is reported as dropped.
        boolean isStored = history == null || in.timestampMs() >= history.startMs();
        boolean isMissed = eventMs > in.timestampMs() || (eventMs != TaskProgress.NONE && (precedesEvents || isBehind));
        if (isMissed && isStored && !repeatsRow(slot, in)) {
            drops.addRowBehind(in, "event", eventMs);
        }
    }

    /** Returns true if a record gives its key the value that the key had at the record's time anyway. */
    private boolean repeatsRow(int slot, Row in) {
        if (!store.isPresent(slot) || in.value().isNull()) {
            return !store.isPresent(slot) && in.value().isNull() && joinTimes.lastDeletionMs() < in.timestampMs();
        }
        if (expiry != null) {
            return false;
        }
        byte[] earlier;
        if (versions != null && store.timestampMs(slot) > in.timestampMs()) {
            VersionedStore.Version ended = versions.getEnded(in.key().toArray(keySerde, key), in.timestampMs());
            earlier = ended == null ? null : ended.value();
        } else {
            earlier = StoredFields.copy(values, slot).toArray(values.codec(), value);
        }
        return Arrays.equals(earlier, in.value().toArray(values.codec(), value));
    }

    /** Returns the timestamp of a slot's value, or {@code otherwise} if it has no value. */
    long timestampMs(int slot, long otherwise) {
        return store.isPresent(slot) ? store.timestampMs(slot) : otherwise;
    }

    /** Returns a slot's value as an object, or null if it has none. */
    @Nullable
    Object value(int slot) {
        return values.get(slot);
    }

    Field copyOfKey(int slot) {
        return Field.copyOf(store.keys(), store.keyAt(slot), store.keyLength(slot), keySerde);
    }

    /**
     * Returns the {@linkplain Row#oldValue old value} for the next change of a slot. It is a copy, because an
     * aggregator may modify its aggregate.
     *
     * @param initial see {@link OperatorContext#isInitialValueOld}
     */
    @Nullable
    Field oldValue(int slot, @Nullable Object initial) {
        if (!isOldValueSent || isCaching) {
            return null;
        }
        return StoredFields.copyOr(values, slot, isInitialValueOld ? initial : null);
    }

    /** Returns the old value of an incoming change as that of the next change. It may differ from the slot's value. */
    @Nullable
    Field oldValue(Row in) {
        return isOldValueSent ? Objects.requireNonNullElse(in.oldValue(), Field.NULL) : null;
    }

    /**
     * Sets the value of a slot, or deletes it if {@code next} is null. Forwards the change, unless only the last value
     * of each commit is forwarded.
     */
    void update(int slot, Row in, Field next, @Nullable Field old, long timestampMs) {
        if (newKeys.hasListeners() && !next.isNull() && !store.isPresent(slot)) {
            Field bytes = in.key().serialized(keySerde, key);
            newKeys.onKey(Field.of(bytes.bytes(), bytes.at(), bytes.length(), keySerde));
        }
        long validToMs = VersionedStore.VALID_TO_UNDEFINED;
        if (versions != null) {
            validToMs = putVersion(versions, slot, next, timestampMs);
            if (next.isNull()) {
                joinTimes.onDeleted(timestampMs);
            }
        } else if (next.isNull()) {
            store.delete(slot);
            joinTimes.onDeleted(timestampMs);
        } else {
            StoredFields.put(values, slot, next, timestampMs);
        }
        if (isCaching) {
            cached.onWrite(slot, in);
            if (next.isNull()) {
                cached.onDeletion(slot, in.timestampMs());
            }
        } else if (validToMs == VersionedStore.NOT_PUT) {
            drops.addBeforeHistory(in);
        } else {
            boolean isSuperseded = validToMs != VersionedStore.VALID_TO_UNDEFINED;
            output.forward(new Row(in.key(), next, old, timestampMs, in.headers(), in.origin(), isSuperseded));
        }
    }

    /** Stores a version for the key of a slot. The slot itself does not change if the key has a later version. */
    private long putVersion(VersionedStore into, int slot, Field next, long timestampMs) {
        int prefixBytes = VersionedStore.prefixBytes();
        Field bytes = next.isNull() ? next : next.serialized(values.codec(), value);
        Objects.requireNonNull(history).beforePut(timestampMs);
        return into.put(
                store.arena(),
                store.keyAt(slot) + prefixBytes,
                store.keyLength(slot) - prefixBytes,
                timestampMs,
                bytes.bytes(),
                bytes.at(),
                next.isNull() ? -1 : bytes.length());
    }

    private void deleteExpired(StoreExpiry rows, int slot) {
        long expiryMs = rows.expiresAtMs(timestampMs(slot, 0));
        Field old = oldValue(slot, null);
        store.delete(slot);
        joinTimes.onDeleted(expiryMs);
        cached.onExpiry(slot);
        if (!isCaching) {
            output.forward(new Row(copyOfKey(slot), Field.NULL, old, expiryMs, List.of(), null, false));
        }
    }

    /** Returns true if rows have expired; see {@link Operator#onWatermark}. */
    boolean onWatermark(long watermarkMs) {
        boolean hasExpired = expiry != null && expiry.onWatermark(watermarkMs);
        if (hasExpired && deleteInOrder != null) {
            deleteInOrder.run();
        }
        return hasExpired;
    }

    /** Deletes expired rows, and forwards the cached changes. */
    void flush() {
        if (expiry != null) {
            expiry.forEachExpired(slot -> deleteExpired(expiry, slot));
            streamTimeMs = Math.max(streamTimeMs, expiry.timeMs());
        }
        if (isCaching) {
            cached.flush(this::forwardCached);
        }
    }

    private void forwardCached(int slot, @Nullable Origin origin, List<Header> headers) {
        boolean isPresent = store.isPresent(slot);
        if (!isPresent && !cached.wasJoined(slot) && !store.wasPresent(slot)) {
            // The value was added and deleted since the last commit, and no result depends on it.

            return;
        }

        // The deletion of an expired row has no record, so stream time is used.
        long timestampMs = isPresent ? timestampMs(slot, 0) : cached.deletedAtMs(slot, streamTimeMs);
        flushed.key().wrap(store.keys(), store.keyAt(slot), store.keyLength(slot), keySerde);
        StoredFields.forward(flushed.reuse(timestampMs, headers, origin), values, slot, isOldValueSent, output);
    }
}
