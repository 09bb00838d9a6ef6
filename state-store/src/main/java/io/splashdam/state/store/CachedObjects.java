package io.splashdam.state.store;

import io.splashdam.state.ByteSink;
import io.splashdam.state.ObjectSizes;
import io.splashdam.state.ValueFormat;
import io.splashdam.state.cache.CacheLimit;
import io.splashdam.state.cache.StoreCache;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the values of a {@link StoreCache} as objects, so that they need not be converted for each record
 * (docs/internals/design/serialization.md).
 *
 * <p>An object that has been put is <i>pending</i> until its bytes are needed, at the latest at the commit. Its slot is
 * dirty and has the right timestamp, but the bytes behind that are outdated. Objects use only the memory that the bytes
 * leave free, and are all dropped when it is full.
 *
 * <p>Owned by the task's thread, which holds the lock of the cache for each change. Queries call {@link #pendingValue}
 * with that lock.
 */
final class CachedObjects {
    /** The object has been read from the bytes, which may contain more than it does. */
    private static final byte READ = 0;

    private static final byte PENDING = 1;
    private static final byte WRITTEN = 2;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final StoreCache cache;
    private final CacheLimit limit;
    private final StoreSegments segments;
    private final int prefixBytes;
    private final ByteSink bytes = new ByteSink(0);
    private final ObjectSizes sizes = new ObjectSizes();
    private @Nullable ValueFormat format;

    private @Nullable Object[] objects = {};
    private byte[] states = {};

    /** The slots that have received an object since the last {@link #clear}. Some may have lost it. */
    private int[] held = {};

    private int heldCount;

    /** The slots that have become pending since the last {@link #writePending}. Some may no longer be. */
    private int[] pending = {};

    private int pendingCount;
    private long heapBytes;

    /** By how much the last sample had grown. All pending objects are assumed to have grown as much. */
    private int growthBytes;

    /** No object that has been put is larger. */
    private int maxObjectBytes;

    private @Nullable Class<?> lastClass;

    /** Without this result, the compiler would remove the reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetchedSum;

    CachedObjects(StoreCache cache, CacheLimit limit, StoreSegments segments, int prefixBytes) {
        this.cache = cache;
        this.limit = limit;
        this.segments = segments;
        this.prefixBytes = prefixBytes;
    }

    /** Returns the value of a slot that has one. */
    @Nullable
    Object get(int slot, ValueFormat reader) {
        Object object = slot < objects.length ? objects[slot] : null;
        if (object == null) {
            object = reader.read(
                    cache.arena(), cache.valueAt(slot) + prefixBytes, cache.valueLength(slot) - prefixBytes);
            if (object != null && reader.isImmutable(object)) {
                synchronized (cache) {
                    hold(slot, object, READ);
                }
                stayWithinLimit();
            }
        }
        return object;
    }

    /** Reads the objects of the expected slots, so that the processor waits for all their cache misses at the same time. */
    void prefetchExpected() {
        int sum = 0;
        for (int i = 0; heldCount > 0 && i < cache.expectedCount(); i++) {
            int slot = cache.expectedSlot(i);
            sum += slot < objects.length && objects[slot] instanceof Record ? 1 : 0;
        }
        prefetchedSum = sum;
    }

    /** Returns the object that has been put into a slot, or null if its bytes have another source. */
    @Nullable
    Object source(int slot) {
        return slot < objects.length && states[slot] != READ ? objects[slot] : null;
    }

    long timestampMs(int slot) {
        return (long) LONG.get(cache.arena(), cache.valueAt(slot));
    }

    // References are written only if they change, because the garbage collector has to track each write.
    @SuppressWarnings("ReferenceEquality")
    void put(int slot, long timestampMs, Object object, ValueFormat writer) {
        int oldLength = cache.valueLength(slot);
        if (oldLength < 0) {
            segments.onWrite(slot, oldLength, prefixBytes);
        }
        if (object.getClass() != lastClass) {
            lastClass = object.getClass();
            maxObjectBytes = Math.max(maxObjectBytes, writer.maxBytes(lastClass));
        }
        synchronized (cache) {
            if (format != writer) {
                format = writer;
            }
            int at = cache.reserve(slot, Math.max(oldLength, prefixBytes));
            if (prefixBytes > 0) {
                LONG.set(cache.arena(), at, timestampMs);
            }
            if (slot >= states.length || states[slot] != PENDING) {
                pending = add(pending, pendingCount++, slot);
            }
            hold(slot, object, PENDING);
        }
        if (sizes.isSample()) {
            growthBytes = Math.max(0, write(slot));
        }
        stayWithinLimit();
    }

    private void hold(int slot, Object object, byte state) {
        if (slot >= objects.length) {
            objects = Arrays.copyOf(objects, slot + slot / 2 + 1);
            states = Arrays.copyOf(states, objects.length);
        }
        if (objects[slot] == null) {
            held = add(held, heldCount++, slot);
            heapBytes += ObjectSizes.heapBytes(cache.valueLength(slot));
        }
        objects[slot] = object;
        states[slot] = state;
    }

    private static int[] add(int[] slots, int count, int slot) {
        int[] into = count < slots.length ? slots : Arrays.copyOf(slots, 2 * count + 1);
        into[count] = slot;
        return into;
    }

    private void stayWithinLimit() {
        long maxBytes = limit.bytes() + limit.loanBytes();
        long freeBytes = maxBytes - cache.sizeBytes() - heapBytes;
        if (pendingCount * ObjectSizes.heapBytes(growthBytes) > Math.min(freeBytes, limit.uncommittedBytes())) {
            writePending();
            // Otherwise the objects of old windows would leave no room for pending ones.
            if (cache.sizeBytes() + heapBytes > maxBytes - maxBytes / 8) {
                clear();
            }
        }
    }

    /**
     * Forgets the object of a slot that gets other bytes. The caller holds the lock until the slot has them. The object
     * counts until the next {@link #clear}, which thus also limits the lists of slots.
     */
    void remove(int slot) {
        if (slot < objects.length) {
            objects[slot] = null;
            states[slot] = READ;
        }
    }

    /** Returns an upper bound of the bytes that {@link #writePending} adds to the values. */
    long maxGrowthBytes() {
        return (long) pendingCount * maxObjectBytes;
    }

    /** Makes the bytes of all slots current. */
    void writePending() {
        for (; pendingCount > 0; pendingCount--) {
            if (states[pending[pendingCount - 1]] == PENDING) {
                write(pending[pendingCount - 1]);
            }
        }
    }

    /** Returns by how much the bytes have grown. */
    private int write(int slot) {
        bytes.clear();
        serialize(slot, bytes);
        int oldLength = cache.valueLength(slot);
        segments.onWrite(slot, oldLength, bytes.size());
        heapBytes += ObjectSizes.heapBytes(bytes.size()) - ObjectSizes.heapBytes(oldLength);
        synchronized (cache) {
            cache.put(slot, bytes.array(), 0, bytes.size());
            states[slot] = WRITTEN;
        }
        return bytes.size() - oldLength;
    }

    private void serialize(int slot, ByteSink into) {
        into.write(cache.arena(), cache.valueAt(slot), prefixBytes);
        Objects.requireNonNull(format).write(Objects.requireNonNull(objects[slot]), into);
    }

    /** Returns the bytes that a slot will have, or null if it has them already. Changes nothing. */
    byte @Nullable [] pendingValue(int slot) {
        if (slot >= states.length || states[slot] != PENDING) {
            return null;
        }
        ByteSink value = new ByteSink(cache.valueLength(slot));
        serialize(slot, value);
        return Arrays.copyOf(value.array(), value.size());
    }

    /** Returns the estimated size of the objects. */
    long heapBytes() {
        return heapBytes;
    }

    /** Drops all objects, including pending ones. */
    void clear() {
        synchronized (cache) {
            for (int i = 0; i < heldCount; i++) {
                remove(held[i]);
            }
        }
        heldCount = 0;
        pendingCount = 0;
        heapBytes = 0;
    }
}
