package io.splashdam.state.store;

import io.splashdam.state.ExternalStore;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StateWrite;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.cache.CacheSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Holds the stores of one task, which commit together.
 *
 * <pre>
 *   changed ──changelog written──► committed ──{@link #write}──► in the backend ──{@link #flush}──► on disk
 *             └──────────────────── heap ────────────────────┘
 * </pre>
 *
 * <p>A commit alone does not write to the backend. Before a flush, the backend's memory is lost in a crash just like
 * the heap, so an early write would have no advantage. A key that changes in each commit is therefore written only
 * once. After a crash, lost changes are restored from the changelog.
 *
 * <p>Owned by the task's thread. While the stores are only restored, other threads may call {@link #readRestored}. The
 * lock of this object keeps them from seeing a write in progress. Once a task uses the stores, other threads call
 * {@link RawStore#read}.
 */
public final class StateStores implements AutoCloseable {
    /**
     * How often the time of an unchanged store is updated. This is much shorter than a usual {@code
     * delete.retention.ms}.
     */
    private static final long IN_SYNC_INTERVAL_MS = 600_000;

    private final StateBackend backend;
    private final List<RawStore> stores;
    private final List<WriteBack> writeBacks = new ArrayList<>();

    /** The changelog positions of committed changes that are not in the backend yet, by store. */
    private final Map<String, Long> positions = new HashMap<>();

    private final Map<String, ExternalStore> externals = new LinkedHashMap<>();

    private long committedMs = StateBackend.NO_TIME;
    private boolean isCommitting;

    /** Creates the stores with a cache of a {@linkplain CacheSize#fixed fixed} size. */
    public StateStores(List<StoreSpec> specs, StateBackend backend, long maxCacheBytes) {
        this(specs, backend, CacheSize.fixed(maxCacheBytes));
    }

    /** Creates the stores on top of a backend. They share the cache equally. */
    public StateStores(List<StoreSpec> specs, StateBackend backend, CacheSize cache) {
        this.backend = backend;
        this.stores = new ArrayList<>(specs.size());
        for (StoreSpec spec : specs) {
            stores.add(new RawStore(spec, stores.size(), backend, cache.share(specs.size(), 0)));
        }
        for (RawStore store : stores) {
            writeBacks.add(store.writeBack());
            ExternalStore external = store.external();
            if (external != null) {
                externals.put(store.name(), external);
            }
            StoreSpec byTime = store.spec().expiry();
            if (byTime != null) {
                store.setExpiry(new Expiry(store, store(byTime.name())));
            }
        }
    }

    /**
     * Lets the {@linkplain RawWindowStore#keepIndex indexes} of the stores use {@code bytes} of the heap together, if that
     * is more than the limit of their entries.
     */
    public void allowIndexBytes(long bytes) {
        stores.forEach(store -> store.segments().allowIndexBytes(bytes / stores.size()));
    }

    /** Returns all stores in the order of their specifications. */
    public List<RawStore> all() {
        return stores;
    }

    /**
     * Returns a store by name.
     *
     * @throws IllegalArgumentException if there is no store with this name
     */
    public RawStore store(String name) {
        return stores.get(indexOf(name));
    }

    /** Returns the changelog offset at which a restore continues, or {@link StateBackend#NO_POSITION}. */
    public long position(String store) {
        return backend.position(indexOf(store));
    }

    /** Returns the changelog offset {@linkplain StateBackend#writtenUpTo after the last record} that a store may contain. */
    public long writtenUpTo(String store) {
        return backend.writtenUpTo(indexOf(store));
    }

    /** Returns true if the entries of a store exceed their limit on the heap, so that a commit should follow soon. */
    public boolean isFull() {
        for (int i = 0; i < stores.size(); i++) {
            if (stores.get(i).isFull()) {
                return true;
            }
        }
        return false;
    }

    List<WriteBack> writeBacks() {
        return writeBacks;
    }

    /** Returns how many keys have been looked up in the backend, for those stores whose caches have had to drop entries. */
    public long missedKeys() {
        long keys = 0;
        for (RawStore store : stores) {
            keys += store.missedKeys();
        }
        return keys;
    }

    /**
     * Returns true if nothing may be processed during a commit. An {@linkplain ExternalStore external} store would
     * commit the later changes too. A store that allows committed reads would need a third version of each entry.
     */
    public boolean needsBlockingCommit() {
        return hasExternal() || allowsCommittedReads();
    }

    private boolean hasExternal() {
        return !externals.isEmpty();
    }

    private boolean allowsCommittedReads() {
        return stores.stream().anyMatch(RawStore::allowsCommittedReads);
    }

    /**
     * Passes the changes on the heap to the external stores. Must be called before their changelogs are written. All
     * their slots become invalid.
     */
    public void writeThrough() {
        if (hasExternal()) {
            writeBacks.forEach(WriteBack::writeThrough);
        }
    }

    /**
     * Called when a commit begins. All changes so far belong to it. Later changes belong to the next commit. Nothing is
     * written to the backend until {@link #commit} confirms that the changelogs contain the changes.
     */
    public void onCommitBegun() {
        // Committed reads must not see the changes until the commit has succeeded.
        if (!allowsCommittedReads()) {
            writeBacks.forEach(WriteBack::onCommitted);
            isCommitting = true;
        }
    }

    private boolean hasUncommitted() {
        return isCommitting || writeBacks.stream().anyMatch(WriteBack::hasUncommitted);
    }

    /** Commits like {@link #commit(Map, long)}, but without a time. */
    public void commit(Map<String, Long> moved) {
        commit(moved, StateBackend.NO_TIME);
    }

    /**
     * Called when the changelogs contain all changes up to {@link #onCommitBegun}, or all changes if that method was
     * not called. Writes them to the backend if the heap limit is exceeded and there are no newer changes.
     *
     * @param moved the offset after the last changelog record of each changed store
     * @param nowMs the time at which the stores were in sync with their changelogs, or {@link StateBackend#NO_TIME}
     */
    public void commit(Map<String, Long> moved, long nowMs) {
        writeBacks.forEach(WriteBack::adaptLimit);
        List<WriteBack> full = writeBacks.stream().filter(WriteBack::needsWrite).toList();
        if (!isCommitting) {
            writeThrough();
            writeBacks.forEach(WriteBack::onCommitted);
        }
        isCommitting = false;
        positions.putAll(moved);
        externals.forEach((name, external) -> {
            Long next = positions.remove(name);
            external.onCommitted(next == null ? external.position() : next, nowMs);
        });
        committedMs = nowMs;
        if (!full.isEmpty() && !hasUncommitted() && !avoidWrite(full)) {
            write(stores.stream().filter(store -> !mayStayUnwritten(store)).toList(), nowMs);
        }
    }

    /** Returns true if a store need not be written with another one that is full. Its changelog lets it catch up after a crash. */
    private boolean mayStayUnwritten(RawStore store) {
        return store.writeBack().hasShortLivedEntries() && !store.writeBack().needsWrite() && haveOwnChangelogs();
    }

    private boolean haveOwnChangelogs() {
        return stores.stream().allMatch(each -> each.spec().hasOwnChangelog());
    }

    /** Lets each store drop its obsolete entries, so that these are not written even if another store needs a write. */
    private static boolean avoidWrite(List<WriteBack> full) {
        boolean isAvoided = true;
        for (WriteBack store : full) {
            isAvoided &= store.avoidWrite();
        }
        return isAvoided;
    }

    /** Returns the size on the heap of the entries that {@link #write} would write. */
    public long unwrittenBytes() {
        return writeBacks.stream().mapToLong(WriteBack::unwrittenBytes).sum();
    }

    /** Writes the changes like {@link #write(long)}, with the time of the last commit. */
    public void write() {
        write(committedMs);
    }

    /**
     * Writes all committed changes and their changelog positions to the backend. Also updates the time of unchanged
     * stores regularly. Must be called directly after a commit.
     */
    public void write(long nowMs) {
        write(stores, nowMs);
    }

    private void write(List<RawStore> written, long nowMs) {
        StateWrite write = backend.write();
        Map<Boolean, List<RawStore>> byKind =
                written.stream().collect(Collectors.partitioningBy(this::mayPrecedePosition));
        for (RawStore store : byKind.getOrDefault(true, List.of())) {
            // RocksDB can flush between two parts. A restore must then notice a changelog that has lost their records.
            write.writeUpTo(indexOf(store.name()), Objects.requireNonNull(positions.get(store.name())));
            store.writeBack().writeTo(write, true);
        }
        byKind.getOrDefault(false, List.of()).forEach(store -> store.writeBack().writeTo(write, false));
        for (RawStore store : written) {
            int i = indexOf(store.name());
            Long moved = positions.get(store.name());
            if (moved != null) {
                write.position(i, moved, nowMs);
            } else if (backend.position(i) != StateBackend.NO_POSITION
                    && nowMs - backend.inSyncMs(i) >= IN_SYNC_INTERVAL_MS) {
                write.position(i, backend.position(i), nowMs);
            }
        }
        write.apply();
        for (RawStore store : written) {
            positions.remove(store.name());
            store.writeBack().onWritten();
        }
        if (hasExternal() && !hasUncommitted()) {
            externals.values().forEach(ExternalStore::flush);
        }
    }

    /**
     * Returns true if committed entries of a store may reach the backend before their position. After a crash in between, the restore repeats
     * them, which has no further effect on a key-value store. A store without a changelog could not catch up with it.
     */
    private boolean mayPrecedePosition(RawStore store) {
        return store.spec().shape().kind() == StoreShape.Kind.KEY_VALUE
                && positions.containsKey(store.name())
                && position(store.name()) != StateBackend.NO_POSITION
                && haveOwnChangelogs();
    }

    /**
     * Returns when a store was last known to contain all changelog records up to its position, or {@link
     * StateBackend#NO_TIME}.
     */
    public long inSyncMs(String store) {
        return backend.inSyncMs(indexOf(store));
    }

    /** Returns true if the backend contains no entries. External stores are not examined. */
    public boolean isEmpty() {
        for (int i = 0; i < stores.size(); i++) {
            if (backend.external(i) != null) {
                continue;
            }
            try (StateCursor cursor = backend.range(i, null, null)) {
                if (cursor.next()) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Runs a query on what has been restored so far. May be called by any thread, but only until a task uses the stores
     * or they are closed.
     */
    public synchronized <R> R readRestored(String store, Function<RawStore, R> query) {
        int index = indexOf(store);
        // A store remembers its segments, which a later restoration would make wrong. Each query therefore gets its
        // own.
        RawStore view = new RawStore(stores.get(index).spec(), index, backend, CacheSize.fixed(0));
        stores.get(index).time().passLossTo(view.time());
        return query.apply(view);
    }

    /** Begins a write that restores entries directly in the backend. There may be no uncommitted changes. */
    public StateWrite restoreWrite() {
        writeBacks.forEach(WriteBack::onRestoring);
        return backend.write();
    }

    /**
     * Adds the restored entries on the heap to a write. {@link #onRestored} must be called when it has been applied.
     * Used for stores whose entries are not restored one by one.
     */
    public void addRestored(String store, StateWrite write) {
        WriteBack filled = writeBacks.get(indexOf(store));
        filled.onCommitted();
        filled.writeTo(write, false);
    }

    /** Called when the entries that {@link #addRestored} added have been written. */
    public void onRestored(String store) {
        writeBacks.get(indexOf(store)).onWritten();
    }

    /**
     * Returns the index of a store in {@link #all}.
     *
     * @throws IllegalArgumentException if there is no store with this name
     */
    public int indexOf(String name) {
        for (int i = 0; i < stores.size(); i++) {
            if (stores.get(i).name().equals(name)) {
                return i;
            }
        }
        throw new IllegalArgumentException("Expected one of the stores " + names() + ", but found '" + name + "'");
    }

    private List<String> names() {
        return stores.stream().map(RawStore::name).toList();
    }

    /** Deletes all entries of a store, so that it can be restored from the beginning. */
    public synchronized void discard(String store) {
        int index = indexOf(store);
        backend.discard(index);
        writeBacks.get(index).clear();
        positions.remove(store);
    }

    /** Makes all {@linkplain #write written} entries durable. May be called by any thread. */
    public void flush() {
        backend.flush();
    }

    /**
     * Makes all committed changes durable and releases all resources. If there are uncommitted changes, nothing more is
     * written, because an uncommitted value replaces the committed one on the heap. The changelog then restores the
     * missing changes.
     */
    @Override
    public void close() {
        try {
            if (!hasUncommitted()) {
                write();
                externals.values().forEach(ExternalStore::onClosingCleanly);
            }
        } finally {
            stores.forEach(RawStore::onClosed);
            backend.close();
        }
    }
}
