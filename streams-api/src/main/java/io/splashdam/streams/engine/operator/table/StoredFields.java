package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Presents the values in the slots of a store as fields. */
public final class StoredFields {
    private StoredFields() {}

    /** Returns the value of a loaded slot for a function. It is valid until the store changes. */
    static Field view(StoreValues values, int slot) {
        RawStore store = values.store();
        if (values.keepsObjects() || !store.isPresent(slot)) {
            return Field.of(values.get(slot));
        }
        int prefixBytes = store.spec().layout().prefixBytes();
        return Field.of(
                store.arena(),
                store.valueAt(slot) + prefixBytes,
                store.valueLength(slot) - prefixBytes,
                values.codec());
    }

    /** Returns the value of a loaded slot. It stays the same if the store or the object of another copy changes. */
    public static Field copy(StoreValues values, int slot) {
        Object source = values.store().sourceObject(slot);
        return source != null ? Field.of(source) : of(values, values.store().copyOfValue(slot));
    }

    /** Returns a {@link #copy} of the value of a loaded slot, or of {@code initial} if the slot has none. */
    public static Field copyOr(StoreValues values, int slot, @Nullable Object initial) {
        return values.store().isPresent(slot) || initial == null
                ? copy(values, slot)
                : Field.of(Field.of(initial).toArray(values.codec(), new ByteSink(0)), values.codec());
    }

    /** Sets the value of a slot to a field that is not null. Its bytes are copied if they have the right format. */
    public static void put(StoreValues values, int slot, Field value, long timestampMs) {
        if (value.hasBytes(values.codec())) {
            values.put(slot, value.bytes(), value.at(), value.length(), timestampMs);
        } else {
            values.put(slot, Objects.requireNonNull(value.get()), timestampMs);
        }
    }

    private static Field of(StoreValues values, byte @Nullable [] stored) {
        int prefixBytes = values.store().spec().layout().prefixBytes();
        return stored == null ? Field.NULL : Field.of(stored, prefixBytes, stored.length - prefixBytes, values.codec());
    }

    /**
     * Forwards a reusable row with the value of a slot, and the value that it had at the last commit if that is needed.
     */
    public static void forward(Row row, StoreValues values, int slot, boolean isOldValueSent, Output output) {
        RawStore store = values.store();
        int prefixBytes = store.spec().layout().prefixBytes();
        row.value()
                .wrap(
                        store.arena(),
                        store.valueAt(slot) + prefixBytes,
                        store.valueLength(slot) - prefixBytes,
                        values.codec(),
                        store.sourceObject(slot));
        output.forward(isOldValueSent ? row.withChange(row.value(), of(values, store.committedValue(slot))) : row);
    }

    /** Returns any key after a prefix, or {@link Field#NULL}. A store of the application is not read, because it would see the call. */
    static Field anyKey(RawStore store, byte[] prefix, Codec<?> codec) {
        byte[] key = store.external() == null ? store.reader().anyKey(prefix) : null;
        return key == null ? Field.NULL : Field.of(key, prefix.length, key.length - prefix.length, codec);
    }
}
