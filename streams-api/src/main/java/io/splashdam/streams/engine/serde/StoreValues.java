package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateException;
import io.splashdam.state.ValueFormat;
import io.splashdam.state.store.RawStore;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the values in the slots of a store. They stay objects in its cache if the codec {@linkplain
 * Codec#canKeep allows} that, and are converted with each access otherwise.
 *
 * <p>Owned by the task's thread.
 */
public final class StoreValues implements ValueFormat {
    private final RawStore store;
    private final Codec<?> codec;
    private final int prefixBytes;
    private final boolean keepsObjects;
    private final ByteSink bytes = new ByteSink(256);

    /** @param codec converts what follows the timestamp of a value */
    public StoreValues(RawStore store, Codec<?> codec) {
        this.store = store;
        this.codec = codec;
        this.prefixBytes = store.spec().layout().prefixBytes();
        // A store of the application would notice.
        this.keepsObjects = codec.whyConverted() == null && store.external() == null;
    }

    public RawStore store() {
        return store;
    }

    public Codec<?> codec() {
        return codec;
    }

    /** Returns true if the store keeps immutable values as objects, so that {@link #get} usually does not convert them. */
    public boolean keepsObjects() {
        return keepsObjects;
    }

    /** Returns the value of a loaded slot, or null if it has none. */
    public @Nullable Object get(int slot) {
        if (!store.isPresent(slot)) {
            return null;
        }
        return keepsObjects
                ? store.object(slot, this)
                : read(store.arena(), store.valueAt(slot) + prefixBytes, store.valueLength(slot) - prefixBytes);
    }

    /**
     * Sets the value of a slot.
     *
     * @param timestampMs ignored if the store has no timestamps
     * @throws SerdeMismatch if the codec cannot write this type
     */
    public void put(int slot, Object value, long timestampMs) {
        if (keepsObjects && codec.canKeep(value)) {
            store.putObject(slot, timestampMs, value, this);
        } else {
            SerdeMismatch.write(codec, value, begin(timestampMs));
            store.put(slot, bytes.array(), 0, bytes.size());
        }
    }

    /** Sets the value of a slot to bytes in the format of the codec. */
    public void put(int slot, byte[] value, int at, int length, long timestampMs) {
        begin(timestampMs).write(value, at, length);
        store.put(slot, bytes.array(), 0, bytes.size());
    }

    private ByteSink begin(long timestampMs) {
        bytes.clear();
        if (prefixBytes > 0) {
            bytes.writeLong(timestampMs);
        }
        return bytes;
    }

    @Override
    public @Nullable Object read(byte[] from, int at, int length) {
        return codec.deserialize(from, at, length);
    }

    @Override
    public boolean isImmutable(Object read) {
        return codec.isImmutable(read);
    }

    @Override
    public int maxBytes(Class<?> type) {
        return codec.maxKeptBytes(type);
    }

    @Override
    public void write(Object value, ByteSink into) {
        try {
            SerdeMismatch.write(codec, value, into);
        } catch (RuntimeException e) {
            // No handler may skip the current record, which has nothing to do with this value.
            throw new StateException(
                    codec.name() + " cannot write a value of store " + store.name() + ": " + e.getMessage()
                            + ". An ImmutableSerde must write every value; correct the serde, or do not declare it",
                    e);
        }
    }
}
