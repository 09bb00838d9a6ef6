package io.splashdam.streams.engine.operator;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the slot of a key in a store. A key that is a Java record is found by its object, so it is serialized only when it enters the
 * cache of the store, and not for each record (docs/internals/design/exchange.md). Other keys, and those that have
 * bytes, are found by their bytes.
 *
 * <p>The table has one place for each hash, and a new key replaces the one in its place. It is emptied when the store renumbers its
 * slots. Owned by the task's thread.
 */
public final class KeySlots {
    private static final int FIRST_PLACES = 64;
    private static final int MAX_PLACES = 1 << 15;
    private static final int MAX_KEY_BYTES = 256;

    /** The likely size on the heap of a key with its place. */
    private static final int PLACE_BYTES = 128;

    private static final long NO_WINDOW = -1;

    private final RawStore store;
    private final Codec<?> codec;
    private final long maxPlaces;
    private final ByteSink buffer = new ByteSink(64);

    /** Only keys of this class are looked up. The hash of another class may be expensive, or fail. */
    private @Nullable Class<?> type;

    private @Nullable Object[] keys = {};
    private long[] startsMs = {};
    private int[] slots = {};
    private int added;
    private int numbering;

    public KeySlots(RawStore store, Codec<?> codec) {
        this.store = store;
        this.codec = codec;
        this.maxPlaces = Math.min(MAX_PLACES, store.maxUncommittedBytes() / PLACE_BYTES);
    }

    /** Returns the slot of a key in a key-value store, like {@link RawStore#slot}. */
    public int slot(Field key) {
        int known = find(key, NO_WINDOW);
        if (known >= 0) {
            return store.slotAgain(known);
        }
        Field bytes = bytes(key);
        return add(key, bytes, NO_WINDOW, store.slot(bytes.bytes(), bytes.at(), bytes.length()));
    }

    /** Returns the slot of a window, like {@link RawWindowStore#slot}. */
    public int slot(Field key, RawWindowStore windows, long startMs) {
        int known = find(key, startMs);
        if (known >= 0) {
            return windows.slotAgain(known, startMs);
        }
        Field bytes = bytes(key);
        return add(key, bytes, startMs, windows.slot(bytes.bytes(), bytes.at(), bytes.length(), startMs));
    }

    /** Returns a key with its bytes. They are valid until the next call of any method with another field. */
    public Field bytes(Field key) {
        return key.serialized(codec, buffer);
    }

    /** Returns the slot that the object of a key had, or -1. */
    private int find(Field key, long startMs) {
        Object object = key.object();
        if (object == null || object.getClass() != type || numbering != store.numbering() || key.hasBytes(codec)) {
            return -1;
        }
        int place = placeOf(object, startMs);
        return startsMs[place] == startMs && object.equals(keys[place]) ? slots[place] : -1;
    }

    private int add(Field key, Field bytes, long startMs, int slot) {
        if (key.object() instanceof Record object
                && slot >= 0
                && !key.hasBytes(codec)
                && standsForBytes(object, bytes)) {
            makeRoom();
            int place = placeOf(object, startMs);
            type = object.getClass();
            keys[place] = object;
            startsMs[place] = startMs;
            slots[place] = slot;
            added++;
        }
        return slot;
    }

    private boolean standsForBytes(Record key, Field bytes) {
        return (type == null || type == key.getClass())
                && bytes.length() <= MAX_KEY_BYTES
                && maxPlaces >= FIRST_PLACES
                && codec.writesEqualRecordsAlike()
                && codec.canKeep(key);
    }

    private void makeRoom() {
        if (keys.length == 0 || (added > keys.length / 8 && 4L * keys.length <= maxPlaces)) {
            keys = new Object[Math.max(FIRST_PLACES, 4 * keys.length)];
            startsMs = new long[keys.length];
            slots = new int[keys.length];
            added = 0;
        } else if (numbering != store.numbering()) {
            Arrays.fill(keys, null);
            added = 0;
        }
        numbering = store.numbering();
    }

    private int placeOf(Object key, long startMs) {
        long hash = (key.hashCode() + startMs * 0xC4CEB9FE1A85EC53L) * 0x9E3779B97F4A7C15L;
        return (int) (hash >>> Integer.SIZE) & (keys.length - 1);
    }
}
