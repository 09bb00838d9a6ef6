package io.splashdam.state;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements a state store of a task. Keys and values are bytes. Changes stay on the heap until
 * {@link StateStores#write}.
 *
 * <p>Owned by the task's thread; other threads call {@link #read}. Entries can be accessed in two ways.
 * {@link #get}, {@link #put} and {@link #range} use keys. Operators use slots: {@link #slot} returns the slot of a key,
 * {@link #load} reads all missing values with one lookup, and the values are then read in place. A slot is valid until
 * the next commit.
 *
 * <pre>{@code
 * int slot = store.slot(key, 0, key.length);
 * store.load();
 * byte[] next = increment(store.arena(), store.valueAt(slot), store.valueLength(slot));
 * store.put(slot, next, 0, next.length);
 * }</pre>
 */
public final class RawStore {
    /** The maximum number of keys in one lookup. */
    private static final int MULTI_GET_KEYS = 1024;

    /** Larger stores return an estimate of their size. */
    private static final int MAX_COUNTED = 10_000;

    private static final byte[] NO_BYTES = {};

    private final StoreSpec spec;
    private final int index;
    private final StateBackend backend;
    private final CacheLimit limit;
    private final StoreCache cache;
    private final StoreSegments storeSegments;
    private final CachedObjects objects;
    private final WrittenTimes written;
    private @Nullable LongUnaryOperator clock;

    /** The slots that are not in the backend yet, by key. Guarded by {@link #lock}, because queries fill it. */
    private final NavigableMap<byte[], Integer> sortedUnwritten = new TreeMap<>(Arrays::compareUnsigned);

    /** The number of unwritten slots in {@link #sortedUnwritten}. The next range query adds the others. */
    private int sortedCount;

    private final @Nullable VersionChanges versionChanges;
    private final @Nullable ExternalStore external;
    private volatile boolean isOpen = true;
    private @Nullable Expiry expiry;
    private @Nullable InputPosition inputPosition;
    private final Map<Integer, byte[]> deletionHeaders = new HashMap<>();
    private byte @Nullable [] nextDeletionHeaders;
    private long writeCount;
    private boolean allowsCommittedReads;

    /** The thread that is in {@link #readCommitted}. Each thread compares it only with itself. */
    private @Nullable Thread committedReader;

    private volatile byte @Nullable [] deletedBelow;
    private byte[][] lookupKeys = new byte[16][];
    private byte[] @Nullable [] lookupValues = new byte[16][];

    RawStore(StoreSpec spec, int index, StateBackend backend, CacheSize size) {
        this.cache = size.bytes() == 0 ? StoreCache.smallest() : new StoreCache();
        this.spec = spec;
        this.index = index;
        this.backend = backend;
        this.limit = new CacheLimit(size, spec.type() == StoreType.BuiltIn.PERSISTENT);
        this.storeSegments = new StoreSegments(this);
        this.objects =
                new CachedObjects(cache, limit, storeSegments, spec.layout().prefixBytes());
        this.written = new WrittenTimes(spec.shape(), backend, index);
        this.external = backend.external(index);
        if (external != null) {
            this.versionChanges = external.changes();
        } else {
            this.versionChanges =
                    spec.isLogged() && spec.shape().kind() == StoreShape.Kind.VERSIONED ? new VersionChanges() : null;
        }
    }

    /** Returns the specification of the store. */
    public StoreSpec spec() {
        return spec;
    }

    /** Returns the name of the store. */
    public String name() {
        return spec.name();
    }

    /** Returns false if the store has been closed. May be called by any thread. */
    public boolean isOpen() {
        return isOpen;
    }

    /** Waits for a running query, so that the backend can be closed afterwards. */
    void onClosed() {
        synchronized (lock()) {
            isOpen = false;
        }
        limit.release();
    }

    /** Returns the lock that queries hold. It keeps them from seeing a change in progress. */
    Object lock() {
        return cache;
    }

    /**
     * Runs a query on the caller's thread, which may be any thread. The task's thread excludes queries only while it
     * changes an entry, and never while it runs a function of the application or waits for a broker.
     *
     * @param query must not use slots, leave a cursor open or deserialize, because the task's next change waits for it
     * @param ifClosed creates the exception that is thrown if the store has been closed
     */
    public <R> R read(Function<RawStore, R> query, Supplier<RuntimeException> ifClosed) {
        synchronized (lock()) {
            if (!isOpen) {
                throw ifClosed.get();
            }
            return query.apply(this);
        }
    }

    /** Returns the changelog offset at which a restore continues, or {@link StateBackend#NO_POSITION}. */
    long position() {
        return backend.position(index);
    }

    /** Returns the part of the cache that changes may fill. It depends on the settings only, so results may depend on it. */
    long maxUncommittedBytes() {
        return limit.uncommittedBytes();
    }

    /** Returns the segments of a window, session or versioned store. All views of the store share them. */
    StoreSegments segments() {
        return storeSegments;
    }

    /**
     * Limits the stream time by which entries expire. Must be called before the first record.
     *
     * @param timeOf returns the time to which a timestamp may advance the store, or -1
     */
    public void setClock(LongUnaryOperator timeOf) {
        clock = timeOf;
    }

    /**
     * Keeps the windows of an earlier run until time advances. Otherwise the latest window determines the time after a
     * restart, although a {@linkplain #setClock clock} may have held it back. Must be called before the first record.
     */
    public void keepRestored() {
        storeSegments.keepRestored();
    }

    /**
     * Declares that an operator reads no entry that has expired at its stream time, and that it {@linkplain
     * RawWindowStore#advance advances} the store to that time after a restart. Entries that have expired for all such
     * operators are then dropped before their segment is deleted.
     */
    public void addKeptTime(LongSupplier timeMs) {
        storeSegments.addKeptTime(timeMs);
    }

    /** Returns the end of the first segment with entries that ends after a time, or -1 if no other segment follows it. */
    public long endOfOlderSegmentMs(long timeMs) {
        long segmentMs = spec().shape().segmentMs();
        long last = storeSegments.last();
        long segment = storeSegments.after(timeMs / segmentMs - 1);
        return segment < last ? (segment + 1) * segmentMs : -1;
    }

    /** Returns true if {@link #setClock} has been called. */
    public boolean hasClock() {
        return clock != null;
    }

    long timeOf(long timestampMs) {
        return clock == null ? timestampMs : clock.applyAsLong(timestampMs);
    }

    /**
     * Makes a window or session store return its expired entries and accept changes of them, until it has grown by the
     * size of its cache or is opened again. Must be called before the first access. An external store ignores this,
     * because it deletes its entries itself.
     */
    public void keepExpired() {
        if (external == null) {
            storeSegments.keepExpired();
        }
    }

    /** Returns the time from which the entries of a window, session or versioned store expire, or -1 if it is empty. */
    public long streamTimeMs() {
        return storeSegments.streamTimeMs();
    }

    /** Returns true if a window or session store has deleted the entries of this time, and no longer accepts any. */
    public boolean hasDeleted(long timeMs) {
        return storeSegments.isDeleted(timeMs);
    }

    /**
     * Returns the pending changelog records of an external store or of a versioned store with a changelog, or null for
     * other stores. The changelog records of those are their changed slots.
     */
    public @Nullable VersionChanges versionChanges() {
        return versionChanges;
    }

    /** Returns the store of the application that holds the entries, or null if the task's backend holds them. */
    public @Nullable ExternalStore external() {
        return external;
    }

    /** Returns the expiry of a store with a time to live, or null for other stores. */
    public @Nullable Expiry expiry() {
        return expiry;
    }

    void setExpiry(Expiry chosen) {
        expiry = chosen;
    }

    /** Returns the input that the store reflects, or null if the store does not belong to a task. */
    public @Nullable InputPosition inputPosition() {
        return inputPosition;
    }

    /** Sets the object that reports which input the store reflects. */
    public void setInputPosition(InputPosition position) {
        inputPosition = position;
    }

    /** Makes {@link #readCommitted} hide uncommitted changes. Must be called before the first change. */
    public void allowCommittedReads() {
        // An external store receives changes before they are committed.
        if (external == null) {
            allowsCommittedReads = true;
            keepCommittedValues();
        }
    }

    /** Returns true if {@link #allowCommittedReads} has been called. */
    public boolean allowsCommittedReads() {
        return allowsCommittedReads;
    }

    /**
     * Runs a query that does not see the changes since the last commit, if {@link #allowCommittedReads} has been
     * called. The query must not use slots. Other threads call this method within {@link #read}.
     */
    public <R> R readCommitted(Function<RawStore, R> query) {
        // The segments and the expiry are read once, and must include the uncommitted entries.
        if (spec.shape().kind() != StoreShape.Kind.KEY_VALUE) {
            storeSegments.last();
        }
        if (expiry != null) {
            expiry.restore();
        }
        synchronized (lock()) {
            Thread before = committedReader;
            committedReader = allowsCommittedReads ? Thread.currentThread() : null;
            try {
                return query.apply(this);
            } finally {
                committedReader = before;
            }
        }
    }

    /** Returns the value of a key, or null if there is none. */
    public byte @Nullable [] get(byte[] key) {
        return expiry == null ? value(key) : expiry.withoutExpired(value(key));
    }

    private byte @Nullable [] value(byte[] key) {
        int slot = cache.find(key, 0, key.length);
        if (slot < 0 || cache.valueLength(slot) == StoreCache.UNKNOWN) {
            byte[] value = backendValue(key, 0, key.length);
            if (value != null) {
                limit.onFound();
            }
            return value;
        }
        return slotValue(slot);
    }

    private byte @Nullable [] slotValue(int slot) {
        if (Thread.currentThread().equals(committedReader)) {
            return committedValue(slot);
        }
        return copyOfValue(slot);
    }

    /** Sets the value of a key. */
    public void put(byte[] key, byte[] value) {
        put(slot(key, 0, key.length), value, 0, value.length);
    }

    /** Deletes a key. */
    public void delete(byte[] key) {
        delete(slot(key, 0, key.length));
    }

    /**
     * Returns the current entries with {@code from <= key < to} in the order of unsigned bytes. Null removes a bound.
     */
    public StateCursor range(byte @Nullable [] from, byte @Nullable [] to) {
        StateCursor entries = entries(from, to);
        return expiry == null ? entries : expiry.withoutExpired(entries);
    }

    /**
     * Returns a range of windows or sessions. If {@code onlyKey} is not null, entries of other keys may be left out.
     */
    StateCursor range(byte[] from, byte[] to, byte @Nullable [] onlyKey) {
        return external == null
                ? range(from, to)
                : new MergedCursor(unwrittenBetween(from, to), external.range(new KeyRange(from, to, false), onlyKey));
    }

    /** Like {@link #range(byte[], byte[])}, but includes expired entries that have not been deleted yet. */
    StateCursor entries(byte @Nullable [] from, byte @Nullable [] to) {
        return new MergedCursor(unwrittenBetween(from, to), backend.range(index, from, to));
    }

    /** Returns the entries like {@link #range(byte[], byte[])}, but in reverse order. */
    public StateCursor reverseRange(byte @Nullable [] from, byte @Nullable [] to) {
        StateCursor entries = new MergedCursor(
                unwrittenBetween(from, to).descendingMap(), backend.reverseRange(index, from, to), true);
        return expiry == null ? entries : expiry.withoutExpired(entries);
    }

    /** Returns the entries in a range of keys, in the order of the range. */
    public StateCursor range(KeyRange keys) {
        return keys.isBackward() ? reverseRange(keys.from(), keys.to()) : range(keys.from(), keys.to());
    }

    /** Returns all entries in the order of their keys. */
    public StateCursor all() {
        return range(null, null);
    }

    /** Returns the number of entries. For a large store it is an estimate. */
    public long approximateCount() {
        if (external != null) {
            return external.approximateCount();
        }
        long count = 0;
        try (StateCursor entries = all()) {
            while (entries.next()) {
                if (++count == MAX_COUNTED) {
                    return Math.max(count, backend.approximateCount(index));
                }
            }
        }
        return count;
    }

    /**
     * Returns an upper bound for a {@link #range} of which only the first entries are needed. A range query copies all
     * changed entries in the range. With the returned bound there are at most {@code maxChanges} of them.
     *
     * @return {@code to} if the range does not contain more changes
     */
    public byte @Nullable [] endOfPage(byte @Nullable [] from, byte @Nullable [] to, int maxChanges) {
        synchronized (lock()) {
            return keyAfter(slotsBetween(from, to), maxChanges, to);
        }
    }

    /** Like {@link #endOfPage}, but returns a lower bound for {@link #reverseRange}. */
    byte @Nullable [] startOfPage(byte @Nullable [] from, byte @Nullable [] to, int maxChanges) {
        synchronized (lock()) {
            return keyAfter(slotsBetween(from, to).descendingMap(), maxChanges - 1, from);
        }
    }

    private static byte @Nullable [] keyAfter(Map<byte[], Integer> slots, int skipped, byte @Nullable [] otherwise) {
        int left = skipped;
        for (byte[] key : slots.keySet()) {
            if (left-- == 0) {
                return key;
            }
        }
        return otherwise;
    }

    private NavigableMap<byte[], byte @Nullable []> unwrittenBetween(byte @Nullable [] from, byte @Nullable [] to) {
        NavigableMap<byte[], byte @Nullable []> between = new TreeMap<>(Arrays::compareUnsigned);
        synchronized (lock()) {
            slotsBetween(from, to).forEach((key, slot) -> between.put(key, slotValue(slot)));
        }
        return between;
    }

    /** Returns the slots in a range that are not in the backend yet, by key. */
    private NavigableMap<byte[], Integer> slotsBetween(byte @Nullable [] from, byte @Nullable [] to) {
        for (; sortedCount < cache.unwrittenCount(); sortedCount++) {
            int slot = cache.unwrittenSlot(sortedCount);
            sortedUnwritten.put(cache.key(slot), slot);
            limit.onRangeQuery();
        }
        if (from != null && to != null && Arrays.compareUnsigned(from, to) > 0) {
            return new TreeMap<>(Arrays::compareUnsigned);
        }
        NavigableMap<byte[], Integer> part = from == null ? sortedUnwritten : sortedUnwritten.tailMap(from, true);
        return to == null ? part : part.headMap(to, false);
    }

    private void clearSorted() {
        if (sortedCount > 0) {
            sortedUnwritten.clear();
            sortedCount = 0;
        }
    }

    /** Keeps the committed values of changed slots from now on, so that {@link #committedValue} can return them. */
    public void keepCommittedValues() {
        cache.keepCommittedValues();
    }

    /** Returns true if the key of a slot had a value after the last commit. */
    public boolean wasPresent(int slot) {
        int length = cache.isDirty(slot) ? cache.committedLength(slot) : cache.valueLength(slot);
        return length == StoreCache.UNKNOWN ? backendValue(slot) != null : length >= 0;
    }

    /**
     * Returns the value that the key of a slot had after the last commit, or null if there was none. Requires {@link
     * #keepCommittedValues}.
     */
    public byte @Nullable [] committedValue(int slot) {
        boolean isDirty = cache.isDirty(slot);
        int length = isDirty ? cache.committedLength(slot) : cache.valueLength(slot);
        if (length == StoreCache.UNKNOWN) {
            return backendValue(slot);
        }
        return length < 0 ? null : isDirty ? cache.committedValue(slot) : cache.value(slot);
    }

    /**
     * Returns the backend's value of a key that has not been looked up yet. In this case there is no newer value on the
     * heap.
     */
    private byte @Nullable [] backendValue(int slot) {
        return backendValue(cache.arena(), cache.keyAt(slot), cache.keyLength(slot));
    }

    private byte @Nullable [] backendValue(byte[] key, int at, int length) {
        return written.mayContain(spec.shape().timeMs(key, at, length)) ? backend.get(index, key, at, length) : null;
    }

    /** Returns the {@linkplain StoreShape#timeMs time} in the key of a slot. */
    private long timeMs(int slot) {
        return spec.shape().timeMs(cache.arena(), cache.keyAt(slot), cache.keyLength(slot));
    }

    /**
     * Returns the slot of a key. Its value must be {@linkplain #load loaded} before it is read, but not before it is
     * written.
     */
    public int slot(byte[] bytes, int at, int length) {
        return cache.slot(bytes, at, length);
    }

    /**
     * Loads the entries of keys that are likely to be passed to {@link #slot} next, in this order. This changes no
     * result, but it is faster if the entries do not fit into the processor's cache (StoreCountBenchmark).
     *
     * @param bytes the array in which all keys lie
     * @param lengths a key with a negative length is left out
     * @param to the index after that of the last key
     */
    public void readAhead(byte[] bytes, int[] at, int[] lengths, int from, int to) {
        cache.expect(bytes, at, lengths, from, from + Math.min(to - from, readAheadLimit()));
        load();
    }

    /** Returns how many entries may be read ahead at a time. More could exceed the limit of the entries on the heap. */
    public int readAheadLimit() {
        return cache.valuesIn(limit.uncommittedBytes());
    }

    /**
     * Loads the values of all slots that are not on the heap yet. There is one lookup for every {@value
     * #MULTI_GET_KEYS} keys (RocksCallsBenchmark).
     */
    public void load() {
        if (!cache.hasUnknown()) {
            return;
        }
        written.read();
        int count = cache.stillUnknown(slot -> written.mayContain(timeMs(slot)));
        for (int from = 0; from < count; from += MULTI_GET_KEYS) {
            load(from, Math.min(MULTI_GET_KEYS, count - from));
        }
        cache.clearUnknown();
    }

    private void load(int from, int count) {
        if (lookupKeys.length < count) {
            lookupKeys = new byte[count][];
            lookupValues = new byte[count][];
        }
        for (int i = 0; i < count; i++) {
            lookupKeys[i] = cache.key(cache.unknownSlot(from + i));
        }
        backend.multiGet(index, lookupKeys, lookupValues, count);
        for (int i = 0; i < count; i++) {
            int slot = cache.unknownSlot(from + i);
            byte[] value = lookupValues[i];
            lookupValues[i] = null;
            if (value == null) {
                cache.fillAbsent(slot);
            } else {
                cache.fill(slot, value);
                limit.onFound();
            }
        }
    }

    /** Returns true if a loaded slot has a value. */
    public boolean isPresent(int slot) {
        return loadedLength(slot) >= 0;
    }

    /** Returns true if a loaded slot has a value that has not expired. */
    public boolean isUnexpired(int slot) {
        return isPresent(slot) && (expiry == null || !expiry.isExpired(slot));
    }

    /**
     * Returns the array to which {@link #keyAt} and {@link #valueAt} refer. {@link #slot} and {@code put} can
     * replace it, so it must be read again after these calls.
     */
    public byte[] arena() {
        objects.writePending();
        return cache.arena();
    }

    /** Returns the {@link #arena} for reading keys only, for which no {@linkplain #putObject object} is written. */
    public byte[] keys() {
        return cache.arena();
    }

    /** Returns the position of a slot's key in {@link #arena}. */
    public int keyAt(int slot) {
        return cache.keyAt(slot);
    }

    /** Returns the length of a slot's key in bytes. */
    public int keyLength(int slot) {
        return cache.keyLength(slot);
    }

    /** Returns the position of a slot's value in {@link #arena}. */
    public int valueAt(int slot) {
        objects.writePending();
        return cache.valueAt(slot);
    }

    /** Returns the length of the value of a loaded slot. It is negative if there is no value. */
    public int valueLength(int slot) {
        objects.writePending();
        return loadedLength(slot);
    }

    private int loadedLength(int slot) {
        int length = cache.valueLength(slot);
        if (length == StoreCache.UNKNOWN) {
            throw new IllegalStateException(
                    "Expected slot " + slot + " of store " + name() + " to be loaded, but it is not");
        }
        return length;
    }

    /**
     * Sets the length of a slot's value and marks it as changed. If queries may be running, the caller must hold
     * {@link #lock} until it has written the value.
     *
     * @return the position in {@link #arena} at which the value must be written
     */
    int reserve(int slot, int length) {
        writeCount++;
        objects.remove(slot);
        return cache.reserve(slot, length);
    }

    /** Returns the timestamp of a slot that has a value with one. */
    public long timestampMs(int slot) {
        return objects.timestampMs(slot);
    }

    /** Returns a copy of the value of a loaded slot, or null if it has none. */
    public byte @Nullable [] copyOfValue(int slot) {
        byte[] pending = objects.pendingValue(slot);
        return pending != null || cache.valueLength(slot) < 0 ? pending : cache.value(slot);
    }

    /** Returns the value of a slot that has one. It is converted only if the cache does not have its object. */
    public @Nullable Object object(int slot, ValueFormat format) {
        return objects.get(slot, format);
    }

    /** Returns what {@link #putObject} has put into a slot, or null if the cache does not have such an object. */
    public @Nullable Object sourceObject(int slot) {
        return objects.source(slot);
    }

    /**
     * Sets the value of a slot to an object. It is written when the bytes of any slot are requested, when memory is
     * short, or at the commit. Not for an {@link #external} store.
     *
     * @param timestampMs ignored if the values have no timestamps
     */
    public void putObject(int slot, long timestampMs, Object value, ValueFormat format) {
        if (expiry != null) {
            expiry.onUpdate(slot, timestampMs);
        }
        writeCount++;
        objects.put(slot, timestampMs, value, format);
    }

    void writeObjects() {
        objects.writePending();
    }

    /** Sets the value of a slot. */
    public void put(int slot, byte[] bytes, int at, int length) {
        if (expiry != null) {
            expiry.onUpdate(slot, ByteBuffer.wrap(bytes).getLong(at));
        }
        writeCount++;
        storeSegments.onWrite(slot, cache.valueLength(slot), length);
        synchronized (lock()) {
            objects.remove(slot);
            cache.put(slot, bytes, at, length);
        }
    }

    /** Deletes the value of a slot. */
    public void delete(int slot) {
        writeCount++;
        storeSegments.onWrite(slot, cache.valueLength(slot), StoreCache.ABSENT);
        synchronized (lock()) {
            objects.remove(slot);
            cache.delete(slot);
        }
        if (nextDeletionHeaders != null) {
            deletionHeaders.put(slot, nextDeletionHeaders);
            nextDeletionHeaders = null;
        }
    }

    /** Sets the {@link StoredHeaders} for the changelog record of the next deletion. */
    public void setNextDeletionHeaders(byte[] headers) {
        nextDeletionHeaders = headers;
    }

    /** Returns the {@link StoredHeaders} with which a changed slot was deleted, or null if there were none. */
    public byte @Nullable [] deletionHeaders(int slot) {
        return deletionHeaders.get(slot);
    }

    /** Returns the number of updates and deletions since the store was opened. */
    public long writeCount() {
        return writeCount;
    }

    /** Returns a {@linkplain StateBackend#property property} of the store. May be called by any thread. */
    public long property(String name) {
        return backend.property(index, name);
    }

    /**
     * Returns a rough number of entries without reading them: those in the backend or those that are not written yet,
     * whichever are more. May be called by any thread, unless the store is {@link #external}.
     */
    public long roughCount() {
        return Math.max(backend.approximateCount(index), cache.unwrittenCount());
    }

    /** Returns the size of the changed and recently used entries on the heap. May be called by any thread. */
    public long cacheBytes() {
        return cache.sizeBytes() + objects.heapBytes();
    }

    /** Returns the number of keys that have changed since the last commit. */
    public int dirtyCount() {
        return cache.dirtyCount();
    }

    /**
     * Returns the slot of a changed key.
     *
     * @param index from 0 to {@link #dirtyCount} - 1
     */
    public int dirtySlot(int index) {
        return cache.dirtySlot(index);
    }

    /** Lets the processor fetch the next entries while the caller goes through {@code count} slots in order. */
    public void prefetch(int[] slots, int index, int count) {
        cache.prefetch(slots, index, count);
    }

    /**
     * Deletes all entries with smaller keys with the next write. They are deleted in the backend only, without
     * changelog records.
     */
    void deleteBelow(byte[] key) {
        deletedBelow = key;
    }

    /** Returns true if the entries on the heap exceed their limit, so that a commit should follow soon. */
    public boolean isFull() {
        return cache.dirtyBytes() + versionBytes() > limit.uncommittedBytes() || needsWrite();
    }

    /** Returns true if a commit alone does not make room. */
    boolean needsWrite() {
        return cache.sizeBytes() + versionBytes() > limit.bytes() || cache.unwrittenBytes() > limit.unwrittenBytes();
    }

    /**
     * Tries to make room in a window or session store without a write, so that entries that expire soon never reach the
     * backend (ADR 111). All changes must have been committed, and all slots become invalid.
     *
     * @return false if the store still {@linkplain #needsWrite needs a write}
     */
    boolean avoidWrite() {
        if (spec.shape().kind().suffixBytes() == 0 || external != null) {
            return false;
        }
        if (!dropObsolete() && cache.unwrittenCount() > 0) {
            limit.onExpiring(cache.sizeBytes(), storeSegments.passedShareOfLife(timeMs(cache.unwrittenSlot(0))));
        }
        return !needsWrite();
    }

    private boolean dropObsolete() {
        load();
        long firstReadMs = storeSegments.firstReadableMs();
        IntPredicate isNeeded = slot -> {
            long timeMs = timeMs(slot);
            // A change must replace what the backend has, even if it is a deletion or has expired.
            return (cache.valueLength(slot) >= 0 && timeMs >= firstReadMs)
                    || (cache.isUnwritten(slot) && written.mayContain(timeMs));
        };
        synchronized (lock()) {
            clearSorted();
            objects.clear();
            return cache.retain(isNeeded, limit.maxRetainedBytes(), limit.bytes());
        }
    }

    long unwrittenBytes() {
        return cache.unwrittenBytes();
    }

    /** Returns an empty buffer for a restore of this store. */
    public RestoredEntries newRestoredEntries() {
        return new RestoredEntries(index, limit);
    }

    private long versionBytes() {
        return versionChanges == null ? 0 : versionChanges.sizeBytes();
    }

    /** Lets the cache borrow memory, or return it. */
    void adaptLimit() {
        limit.adapt(cache.sizeBytes(), cache.count());
    }

    /**
     * Adds all changes that are not in the backend yet to a write. All of them must have been committed, because the
     * backend must not be ahead of the changelog.
     */
    void writeTo(StateWrite write) {
        if (cache.dirtyCount() > 0) {
            throw new IllegalStateException(
                    "Expected store " + name() + " to have no uncommitted changes, but found " + cache.dirtyCount());
        }
        byte[] below = deletedBelow;
        // The range deletion removes the entries below its bound.
        long[] slots = KeyOrder.ofUnwritten(
                cache,
                slot -> (below == null || !isBelow(below, slot))
                        && (cache.valueLength(slot) >= 0 || written.mayContain(timeMs(slot))));
        for (long sorted : slots) {
            written.onWrite(timeMs((int) sorted));
            cache.addTo(write, index, (int) sorted);
        }
        if (below != null) {
            write.deleteRange(index, NO_BYTES, below);
        }
    }

    /**
     * Passes all changes to the external store and empties the cache, because that store may evict or change entries.
     */
    void writeThrough() {
        if (external != null) {
            for (int i = 0; i < cache.dirtyCount(); i++) {
                int slot = cache.dirtySlot(i);
                external.put(cache.key(slot), cache.valueLength(slot) < 0 ? null : cache.value(slot));
            }
            synchronized (lock()) {
                cache.clear();
                clearSorted();
            }
        }
    }

    private boolean isBelow(byte[] bound, int slot) {
        int at = cache.keyAt(slot);
        return Arrays.compareUnsigned(cache.arena(), at, at + cache.keyLength(slot), bound, 0, bound.length) < 0;
    }

    /** Called when the changelog contains all changes. */
    void onCommitted() {
        load();
        objects.writePending();
        cache.clearDirty();
        deletionHeaders.clear();
        clearVersionChanges();
    }

    private void clearVersionChanges() {
        if (versionChanges != null) {
            versionChanges.clear();
        }
    }

    /** Called when the backend contains all changes. */
    void onWritten() {
        synchronized (lock()) {
            cache.clearUnwritten();
            clearSorted();
        }
        deletedBelow = null;
        storeSegments.onWritten();
        limit.onWritten();
        if (needsWrite()) {
            objects.clear();
            cache.trim(limit.bytes());
        }
    }

    boolean hasUncommitted() {
        return cache.dirtyCount() > 0 || (external != null && external.changes().count() > 0);
    }

    /** Called before a restore writes to the backend, which the cache does not notice. */
    void onRestoring() {
        written.reset();
    }

    void clear() {
        objects.clear();
        cache.clear();
        clearVersionChanges();
        clearSorted();
        deletedBelow = null;
        storeSegments.reset();
        if (expiry != null) {
            expiry.reset();
        }
    }
}
