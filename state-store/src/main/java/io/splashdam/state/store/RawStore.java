package io.splashdam.state.store;

import io.splashdam.state.ExternalStore;
import io.splashdam.state.InputPosition;
import io.splashdam.state.KeyRange;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.StoredHeaders;
import io.splashdam.state.ValueFormat;
import io.splashdam.state.VersionChanges;
import io.splashdam.state.cache.CacheLimit;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.cache.RestoredEntries;
import io.splashdam.state.cache.StoreCache;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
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
    private final StoreSpec spec;
    private final int index;
    private final StateBackend backend;
    private final CacheSize size;
    private final CacheLimit limit;
    private final StoreCache cache;
    private final StoreSegments storeSegments;
    private final CachedObjects objects;
    private final StoreTime time;
    private final BackendLookup lookup;
    private final KeyReader reader;
    private final WriteBack writeBack;
    private final @Nullable VersionChanges versionChanges;
    private final @Nullable ExternalStore external;
    private volatile boolean isOpen = true;
    private @Nullable CacheLimit derivedLimit;
    private @Nullable SharedValues sharedValues;
    private @Nullable Expiry expiry;
    private @Nullable InputPosition inputPosition;
    private final Map<Integer, byte[]> deletionHeaders = new HashMap<>();
    private byte @Nullable [] nextDeletionHeaders;
    private long writeCount;
    private boolean allowsCommittedReads;

    RawStore(StoreSpec spec, int index, StateBackend backend, CacheSize size) {
        this.cache = size.bytes() == 0 ? StoreCache.smallest() : new StoreCache();
        this.spec = spec;
        this.index = index;
        this.backend = backend;
        this.size = size;
        this.limit = new CacheLimit(size, spec.type() == StoreType.BuiltIn.PERSISTENT);
        this.storeSegments = new StoreSegments(this);
        this.objects =
                new CachedObjects(cache, limit, storeSegments, spec.layout().prefixBytes());
        this.time = new StoreTime(this, storeSegments);
        this.lookup = new BackendLookup(spec.shape(), index, backend, cache, limit);
        this.reader = new KeyReader(index, backend, cache, limit, objects, lookup);
        this.external = backend.external(index);
        if (external != null) {
            this.versionChanges = external.changes();
        } else {
            this.versionChanges =
                    spec.isLogged() && spec.shape().kind() == StoreShape.Kind.VERSIONED ? new VersionChanges() : null;
        }
        this.writeBack = new WriteBack(this, index, cache, limit, objects, lookup);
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
        limit.close();
        if (derivedLimit != null) {
            derivedLimit.close();
        }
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

    /** Returns the part of the cache that changes may fill. It depends on the settings only, so results may depend on it. */
    public long maxUncommittedBytes() {
        return limit.uncommittedBytes();
    }

    /** Returns the limit for a cache of objects that an operator builds from the entries. It begins as large as the store's own, and is closed with it. */
    public CacheLimit limitOfDerivedCache() {
        if (derivedLimit == null) {
            derivedLimit = new CacheLimit(size, true);
        }
        return derivedLimit;
    }

    /**
     * Lets the cache of an empty key-value store keep all entries, as long as it can grow. No key then needs a lookup in the backend, and
     * only a flush writes the entries. This suits entries that are read again and then deleted, like timers. Even if it
     * is not empty, the store is then written only when it is full itself, and {@linkplain #needsNoTombstone saves tombstones}.
     */
    public void keepCacheComplete() {
        writeBack.keepCacheComplete();
    }

    /** Returns true while the cache {@linkplain #keepCacheComplete has all entries}. */
    public boolean isCacheComplete() {
        return cache.isComplete();
    }

    /** Returns true if a changed slot is known to have had no value at the last commit. Only for a store that has called {@link #keepCacheComplete}. */
    public boolean needsNoTombstone(int slot) {
        return writeBack.hasShortLivedEntries() && cache.committedLength(slot) == StoreCache.ABSENT;
    }

    /** Returns the time by which the entries expire. */
    public StoreTime time() {
        return time;
    }

    /** Returns the segments of a window, session or versioned store. All views of the store share them. */
    StoreSegments segments() {
        return storeSegments;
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
        return reader.readCommitted(this, query);
    }

    /** Returns the reader for pages and for ranges that include expired entries. */
    public KeyReader reader() {
        return reader;
    }

    /** Returns the value of a key, or null if there is none. */
    public byte @Nullable [] get(byte[] key) {
        return expiry == null ? reader.value(key) : expiry.withoutExpired(reader.value(key));
    }

    /** Returns the cache for the repeated lookups of other threads. May only be used within {@link #read}. */
    public SharedValues sharedValues() {
        if (sharedValues == null) {
            sharedValues = new SharedValues(this, cache);
        }
        return sharedValues;
    }

    /** Sets the value of a key. */
    public void put(byte[] key, byte[] value) {
        put(slot(key, 0, key.length), value, 0, value.length);
    }

    /** Sets the value of a key that is known to have none. If it is deleted before the next write, it never reaches the backend. */
    public void putNew(byte[] key, byte[] value) {
        int slot = slot(key, 0, key.length);
        if (cache.valueLength(slot) == StoreCache.UNKNOWN) {
            cache.fillAbsent(slot);
        }
        put(slot, value, 0, value.length);
    }

    /** Deletes a key. */
    public void delete(byte[] key) {
        delete(slot(key, 0, key.length));
    }

    /**
     * Returns the current entries with {@code from <= key < to} in the order of unsigned bytes. Null removes a bound.
     */
    public StateCursor range(byte @Nullable [] from, byte @Nullable [] to) {
        StateCursor entries = reader.entries(from, to);
        return expiry == null ? entries : expiry.withoutExpired(entries);
    }

    /** Returns the entries like {@link #range(byte[], byte[])}, but in reverse order. */
    public StateCursor reverseRange(byte @Nullable [] from, byte @Nullable [] to) {
        StateCursor entries = reader.reverseEntries(from, to);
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
        return external != null ? external.approximateCount() : reader.approximateCount(all());
    }

    /** Keeps the committed values of changed slots from now on, so that {@link #committedValue} can return them. */
    public void keepCommittedValues() {
        cache.keepCommittedValues();
    }

    /** Returns true if the key of a slot had a value after the last commit. */
    public boolean wasPresent(int slot) {
        return reader.wasPresent(slot);
    }

    /**
     * Returns the value that the key of a slot had after the last commit, or null if there was none. Requires {@link
     * #keepCommittedValues}.
     */
    public byte @Nullable [] committedValue(int slot) {
        return reader.committedValue(slot);
    }

    /**
     * Returns the slot of a key. Its value must be {@linkplain #load loaded} before it is read, but not before it is
     * written.
     */
    public int slot(byte[] bytes, int at, int length) {
        return cache.slot(bytes, at, length);
    }

    /** Returns a number that changes when keys lose their slots. Until then, slots stay valid across commits. */
    public int numbering() {
        return cache.numbering();
    }

    /** Does what {@link #slot} does for the key of a slot, which must be of the present {@link #numbering}. */
    public int slotAgain(int slot) {
        cache.markUsed(slot);
        return slot;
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
        objects.prefetchExpected();
    }

    /** Does what {@link #readAhead} does for keys that are all written next, and so need no lookup in the backend. */
    public void expectWrites(byte[] bytes, int[] at, int[] lengths, int count) {
        cache.expect(bytes, at, lengths, 0, count);
    }

    /** Returns how many entries may be read ahead at a time. More could exceed the limit of the entries on the heap. */
    public int readAheadLimit() {
        return isCacheComplete() ? Integer.MAX_VALUE : cache.valuesIn(limit.uncommittedBytes());
    }

    /** Loads the values of all slots that are not on the heap yet, with few lookups in the backend. */
    public void load() {
        if (cache.hasUnknown()) {
            lookup.load();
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
        return reader.copyOfValue(slot);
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

    CachedObjects objects() {
        return objects;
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

    void clearDeletionHeaders() {
        deletionHeaders.clear();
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

    /** Returns true if the entries on the heap exceed their limit, so that a commit should follow soon. */
    public boolean isFull() {
        return writeBack.isFull();
    }

    /** Returns an empty buffer for a restore of this store. */
    public RestoredEntries newRestoredEntries() {
        return new RestoredEntries(index, limit);
    }

    long missedKeys() {
        return cache.hasBeenTrimmed() ? lookup.loadedKeys() : 0;
    }

    WriteBack writeBack() {
        return writeBack;
    }
}
