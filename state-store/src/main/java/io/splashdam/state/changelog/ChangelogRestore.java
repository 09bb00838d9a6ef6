package io.splashdam.state.changelog;

import io.splashdam.state.ByteSink;
import io.splashdam.state.ExternalStore;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StateWrite;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoredHeaders;
import io.splashdam.state.VersionChanges;
import io.splashdam.state.cache.RestoredEntries;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.state.store.VersionedStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Restores a store from its changelog. Owned by the task's thread. */
public final class ChangelogRestore {
    private final StateStores stores;
    private final long nowMs;
    private final RestoreProgress progress;
    private final RawStore store;
    private final int index;
    private final @Nullable VersionedStore versions;
    private final @Nullable ExternalStore external;

    /** The current key in the format of the store. */
    private final ByteSink stored = new ByteSink(64);

    private final ByteSink value = new ByteSink(256);
    private final KeyCheck keys;
    private final Receiver receiver = new Receiver();
    private final RestoredEntries entries;
    private long records;

    private ChangelogRestore(
            StateStores stores, String name, long nowMs, RestoreProgress progress, boolean areOldRecordsDeleted) {
        this.stores = stores;
        this.nowMs = nowMs;
        this.progress = progress;
        this.store = stores.store(name);
        this.index = stores.indexOf(name);
        this.external = store.external();
        this.versions = external == null && store.spec().shape().kind() == StoreShape.Kind.VERSIONED
                ? new VersionedStore(store)
                : null;
        this.entries = store.newRestoredEntries();
        this.keys = new KeyCheck(store.spec(), areOldRecordsDeleted);
    }

    /**
     * Describes the result of a restore.
     *
     * @param plan which records were necessary
     * @param records the number of restored records
     */
    public record Outcome(RestorePlan plan, long records) {}

    /** Restores a store up to the current end of its changelog. */
    public static Outcome run(StateStores stores, String store, ChangelogReader changelog) {
        return run(stores, store, changelog, StateBackend.NO_TIME, RestoreProgress.NONE);
    }

    /**
     * Restores a store like {@link #run(StateStores, String, ChangelogReader)}, and reports the progress.
     *
     * @param nowMs the current time, which decides whether the store is too old for a partial restore;
     *     {@link StateBackend#NO_TIME} to skip this check
     */
    public static Outcome run(
            StateStores stores, String store, ChangelogReader changelog, long nowMs, RestoreProgress progress) {
        long inStepMs = stores.inSyncMs(store);
        long ageMs = inStepMs == StateBackend.NO_TIME || nowMs == StateBackend.NO_TIME ? 0 : nowMs - inStepMs;
        long beginningOffset = changelog.beginningOffset();
        long endOffset = changelog.endOffset();
        // An interrupted write may have left entries after the position, which the changelog must still have.
        long writtenUpTo = stores.writtenUpTo(store);
        RestorePlan plan = RestorePlan.of(
                writtenUpTo > endOffset ? writtenUpTo : stores.position(store),
                ageMs,
                beginningOffset,
                endOffset,
                changelog.deleteRetentionMs());
        progress.onPlanned(plan);
        boolean isWholeLogChecked = plan instanceof RestorePlan.Full && changelog.deletesOldRecords();
        ChangelogRestore restore = new ChangelogRestore(stores, store, nowMs, progress, isWholeLogChecked);
        boolean isReplayed = switch (plan) {
            case RestorePlan.Full full -> {
                stores.discard(store);
                yield restore.replay(changelog, full.from(), full.to(), nowMs);
            }
            case RestorePlan.Tail tail -> restore.replay(changelog, tail.from(), tail.to(), nowMs - ageMs);
            case RestorePlan.Complete _ -> true;
        };
        return isReplayed ? new Outcome(plan, restore.records) : run(stores, store, changelog, nowMs, progress);
    }

    /**
     * Restores the records between two offsets. Returns false if records were deleted before they could be read. The
     * store's position is then before the log start offset, so a new plan is necessary.
     *
     * @param inSyncMs applies until the end is reached, because the remaining tombstones may be that old
     */
    private boolean replay(ChangelogReader changelog, long from, long to, long inSyncMs) {
        long next = from;
        while (next < to) {
            long read = changelog.read(next, receiver);
            if (read == ChangelogReader.DELETED) {
                writeUpTo(next, inSyncMs);
                return false;
            }
            if (read <= next) {
                throw new IllegalStateException("Expected more records in the changelog of store " + store.name()
                        + " after offset " + next + " and before " + to + ", but found none");
            }
            next = read;
            if (external != null
                    || (versions == null ? entries.isFull() : store.isFull())
                    || progress.isAwaitingWrite()) {
                writeUpTo(next, inSyncMs);
            }
        }
        writeUpTo(next, nowMs);
        return true;
    }

    private void writeUpTo(long position, long inSyncMs) {
        keys.checkKind();
        StateWrite write = stores.restoreWrite();
        entries.moveTo(write);
        if (versions != null) {
            stores.addRestored(store.name(), write);
        }
        write.position(index, position, inSyncMs);
        // Other threads may be reading; see StateStores.readRestored.
        synchronized (stores) {
            write.apply();
        }
        if (versions != null) {
            stores.onRestored(store.name());
        }
        progress.onRestored(position, records);
    }

    private void apply(
            long timestampMs, byte[] key, int keyAt, int keyLength, byte[] bytes, int valueAt, int valueLength) {
        records++;
        if (external != null) {
            external.restore(
                    timestampMs,
                    Arrays.copyOfRange(key, keyAt, keyAt + keyLength),
                    valueLength < 0 ? null : Arrays.copyOfRange(bytes, valueAt, valueAt + valueLength));
            return;
        }
        keys.accept(key, keyAt, keyLength);
        if (versions != null) {
            versions.advance(receiver.streamTimeMs(timestampMs));
            versions.restore(key, keyAt, keyLength, timestampMs, bytes, valueAt, valueLength);
            return;
        }
        StoreShape shape = store.spec().shape();
        if (shape.prefixBytes() > 0) {
            stored.clear();
            stored.writeLong(shape.segmentOf(key, keyAt, keyLength));
            stored.write(key, keyAt, keyLength);
            write(timestampMs, stored.array(), 0, stored.size(), bytes, valueAt, valueLength);
        } else {
            write(timestampMs, key, keyAt, keyLength, bytes, valueAt, valueLength);
        }
    }

    private void write(
            long timestampMs, byte[] key, int keyAt, int keyLength, byte[] bytes, int valueAt, int valueLength) {
        if (valueLength < 0) {
            entries.delete(key, keyAt, keyLength);
            return;
        }
        value.clear();
        if (store.spec().layout().hasTimestamp()) {
            value.writeLong(timestampMs);
        }
        if (store.spec().hasHeadersAt(key, keyAt, keyLength)) {
            StoredHeaders.write(receiver.headers, HeaderEntry::key, HeaderEntry::value, value);
        }
        value.write(bytes, valueAt, valueLength);
        entries.put(key, keyAt, keyLength, value);
    }

    // Headers are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record HeaderEntry(String key, byte @Nullable [] value) {}

    private final class Receiver implements ChangelogReader.RecordReceiver {
        private final List<HeaderEntry> headers = new ArrayList<>();

        @Override
        public boolean needsHeaders() {
            return versions != null || store.spec().layout().hasHeaders();
        }

        /** Returns the time to which the current record has advanced a versioned store. */
        long streamTimeMs(long timestampMs) {
            for (HeaderEntry header : headers) {
                if (header.key.equals(VersionChanges.STREAM_TIME) && header.value != null) {
                    return Long.parseLong(new String(header.value, StandardCharsets.UTF_8));
                }
            }
            return timestampMs;
        }

        @Override
        public void acceptHeader(String key, byte @Nullable [] bytes) {
            headers.add(new HeaderEntry(key, bytes));
        }

        @Override
        public void accept(
                long timestampMs, byte[] key, int keyAt, int keyLength, byte[] bytes, int valueAt, int valueLength) {
            apply(timestampMs, key, keyAt, keyLength, bytes, valueAt, valueLength);
            headers.clear();
        }
    }
}
