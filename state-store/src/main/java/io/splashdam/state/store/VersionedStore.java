package io.splashdam.state.store;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StoreShape;
import io.splashdam.state.VersionChanges;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements a versioned store (KIP-889): a view of a {@link RawStore} of the kind
 * {@link StoreShape.Kind#VERSIONED}, with values by key and time. A version is valid from its timestamp until that of
 * the next one.
 *
 * <pre>
 *   LATEST:8  key ─► time:8 value              the version that is currently valid, if any
 *   segment:8 key ─► {@link VersionRow}        the versions that ended within the segment
 * </pre>
 *
 * <p>Owned by the task's thread. Versions that ended before the retention time are not returned, and older versions
 * cannot be put. Each put rewrites the row of the segment in which a version ends, so segments should be short if keys
 * change often.
 */
public final class VersionedStore {
    /** Returned by {@link #put} if the new version is the latest one. */
    public static final long VALID_TO_UNDEFINED = -1;

    /** Returned by {@link #put} if the version was too old and has been ignored. */
    public static final long NOT_PUT = Long.MIN_VALUE;

    private static final long NONE = Long.MIN_VALUE;
    private static final int PREFIX_BYTES = Long.BYTES;

    /** The prefix of a key's latest version. No segment has this number, and neither has the stored stream time. */
    private static final long LATEST = -1L;

    private static final byte[] NO_BYTES = {};

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final RawStore store;
    private final StoreSegments storeSegments;
    private final long retentionMs;
    private final long segmentMs;
    private final VersionRow row = new VersionRow();
    private final ByteSink rewritten = new ByteSink(256);
    private byte[] composed = new byte[64];
    private int composedLength;

    /**
     * Holds a version of a value.
     *
     * @param value the serialized value
     * @param validFromMs the timestamp of the version
     * @param validToMs the timestamp of the next version, or {@link #VALID_TO_UNDEFINED} for the latest one
     */
    // Versions are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Version(byte[] value, long validFromMs, long validToMs) {}

    /** Creates a view of {@code store}. */
    public VersionedStore(RawStore store) {
        StoreShape shape = store.spec().shape();
        if (shape.kind() != StoreShape.Kind.VERSIONED) {
            throw new IllegalArgumentException(
                    "Expected a versioned store, but " + store.name() + " has the kind " + shape.kind());
        }
        this.store = store;
        this.storeSegments = store.segments();
        this.retentionMs = shape.retentionMs();
        this.segmentMs = shape.segmentMs();
    }

    /** Returns the underlying store. It contains the slots that {@link #latestSlot} returns. */
    public RawStore entries() {
        return store;
    }

    /** Returns the number of bytes before a key in {@link #entries}. */
    public static int prefixBytes() {
        return PREFIX_BYTES;
    }

    /** Returns true if a key in {@link #entries} is that of a latest version. */
    public static boolean isLatest(byte[] storedKey) {
        return (long) LONG.get(storedKey, 0) == LATEST;
    }

    /**
     * Returns the key of a latest version in {@link #entries}. For null, returns the position before the latest
     * versions of all keys.
     */
    public static byte[] latestKey(byte @Nullable [] key) {
        byte[] stored = new byte[PREFIX_BYTES + (key == null ? 0 : key.length)];
        LONG.set(stored, 0, LATEST);
        if (key != null) {
            System.arraycopy(key, 0, stored, PREFIX_BYTES, key.length);
        }
        return stored;
    }

    /** Returns the highest timestamp that has been put, as far as the store's clock has allowed, or -1 if there is none. */
    public long streamTimeMs() {
        return storeSegments.streamTimeMs();
    }

    /**
     * Returns the slot of a key's latest version, which contains the timestamp and the value. It must be loaded as
     * described in {@link RawStore}, and must not be written. It has no value if the latest version is a deletion.
     */
    public int latestSlot(byte[] key, int at, int length) {
        compose(LATEST, key, at, length);
        return store.slot(composed, 0, composedLength);
    }

    /**
     * Puts a version.
     *
     * @param valueLength negative for a deletion
     * @return the timestamp of the next version, {@link #VALID_TO_UNDEFINED} or {@link #NOT_PUT}
     */
    public long put(byte[] key, int keyAt, int keyLength, long timeMs, byte[] value, int valueAt, int valueLength) {
        if (isTooOld(timeMs)) {
            return NOT_PUT;
        }
        long validToMs;
        // A version is moved between entries, and a query must find it exactly once.
        synchronized (store.lock()) {
            advance(store.time().timeOf(timeMs));
            validToMs = insert(key, keyAt, keyLength, timeMs, value, valueAt, valueLength);
        }
        VersionChanges changes = store.versionChanges();
        if (changes != null) {
            changes.add(timeMs, streamTimeMs(), key, keyAt, keyLength, value, valueAt, valueLength);
            if (validToMs != VALID_TO_UNDEFINED) {
                addNewest(changes, key, keyAt, keyLength);
            }
        }
        return validToMs;
    }

    /** Stores a version like {@link #put(byte[], int, int, long, byte[], int, int)}. A null value is a deletion. */
    public long put(byte[] key, long timeMs, byte @Nullable [] value) {
        return value == null
                ? put(key, 0, key.length, timeMs, NO_BYTES, 0, -1)
                : put(key, 0, key.length, timeMs, value, 0, value.length);
    }

    /**
     * Advances the time of the history. A restore calls it before {@link #restore}, with the time of the {@linkplain
     * VersionChanges#STREAM_TIME change}.
     */
    public void advance(long timeMs) {
        if (timeMs > storeSegments.streamTimeMs()) {
            storeSegments.advance(timeMs);
            storeSegments.storedTimeMs(timeMs);
        }
    }

    /** Puts a version from the changelog, without a new changelog record. Queries read only the backend meanwhile. */
    public void restore(byte[] key, int keyAt, int keyLength, long timeMs, byte[] value, int valueAt, int valueLength) {
        if (!isTooOld(timeMs)) {
            insert(key, keyAt, keyLength, timeMs, value, valueAt, valueLength);
        }
    }

    /** Returns true if a time, which must not be negative, is before the retention time. */
    public boolean isTooOld(long timeMs) {
        if (timeMs < 0) {
            throw new IllegalArgumentException(
                    "Expected a time of at least 0 for a version of store " + store.name() + ", but found " + timeMs);
        }
        return timeMs < historyStartMs();
    }

    /** Returns the earliest time that is not {@linkplain #isTooOld too old}, or 0. */
    public long historyStartMs() {
        return Math.max(0, streamTimeMs() - retentionMs);
    }

    /** Returns what {@link #historyStartMs} will return after a version with this time has been put. */
    public long historyStartAfterPutMs(long timeMs) {
        return Math.max(historyStartMs(), store.time().timeOf(timeMs) - retentionMs);
    }

    /**
     * Writes the newest version of a key to the changelog again, after an older one. This is necessary because
     * compaction keeps the last record of each key, regardless of its timestamp.
     */
    private void addNewest(VersionChanges changes, byte[] key, int keyAt, int keyLength) {
        int latest = latestSlot(key, keyAt, keyLength);
        store.load();
        if (store.isPresent(latest)) {
            int at = store.valueAt(latest);
            changes.add(
                    (long) LONG.get(store.arena(), at),
                    streamTimeMs(),
                    key,
                    keyAt,
                    keyLength,
                    store.arena(),
                    at + Long.BYTES,
                    store.valueLength(latest) - Long.BYTES);
            return;
        }
        for (long segment = storeSegments.last(); segment >= 0; segment = storeSegments.before(segment)) {
            long lastMs = NONE;
            VersionRow last = row(key, keyAt, keyLength, segment);
            while (last.next()) {
                lastMs = last.toMs();
            }
            if (lastMs != NONE) {
                changes.add(lastMs, streamTimeMs(), key, keyAt, keyLength, NO_BYTES, 0, -1);
                return;
            }
        }
    }

    /** Returns the first segment with versions that can end after a time. Years can lie between two segments. */
    private long firstSegment(long timeMs) {
        return storeSegments.after(segmentOf(timeMs) - 1);
    }

    private long segmentOf(long timeMs) {
        return timeMs / segmentMs;
    }

    private void compose(long prefix, byte[] key, int at, int length) {
        composedLength = PREFIX_BYTES + length;
        if (composed.length < composedLength) {
            composed = new byte[2 * composedLength];
        }
        LONG.set(composed, 0, prefix);
        System.arraycopy(key, at, composed, PREFIX_BYTES, length);
    }

    private int rowSlot(byte[] key, int at, int length, long segment) {
        compose(segment, key, at, length);
        return store.slot(composed, 0, composedLength);
    }

    private VersionRow row(byte[] key, int at, int length, long segment) {
        int slot = rowSlot(key, at, length, segment);
        store.load();
        return row.read(store.arena(), store.valueAt(slot), store.valueLength(slot));
    }

    private long insert(byte[] key, int keyAt, int keyLength, long timeMs, byte[] value, int valueAt, int valueLength) {
        int latest = latestSlot(key, keyAt, keyLength);
        store.load();
        long nextMs = NONE;
        if (store.isPresent(latest)) {
            long latestMs = (long) LONG.get(store.arena(), store.valueAt(latest));
            if (timeMs >= latestMs) {
                if (timeMs > latestMs) {
                    endLatest(key, keyAt, keyLength, latest, latestMs, timeMs);
                }
                putLatest(latest, timeMs, value, valueAt, valueLength);
                return VALID_TO_UNDEFINED;
            }
            nextMs = latestMs;
        }
        for (long segment = firstSegment(timeMs); segment != Long.MAX_VALUE; segment = storeSegments.after(segment)) {
            VersionRow found = row(key, keyAt, keyLength, segment);
            if (found.seekEndAfter(timeMs)) {
                if (found.fromMs() <= timeMs) {
                    return split(key, keyAt, keyLength, segment, timeMs, value, valueAt, valueLength);
                }
                nextMs = found.fromMs();
                break;
            }
        }
        if (nextMs == NONE) {
            if (valueLength >= 0) {
                putLatest(latest, timeMs, value, valueAt, valueLength);
            } else {
                markDeleted(key, keyAt, keyLength, timeMs);
            }
            return VALID_TO_UNDEFINED;
        }
        add(key, keyAt, keyLength, timeMs, nextMs, value, valueAt, valueLength);
        return nextMs;
    }

    private void putLatest(int slot, long timeMs, byte[] value, int valueAt, int valueLength) {
        if (valueLength < 0) {
            store.delete(slot);
            return;
        }
        int at = store.reserve(slot, Long.BYTES + valueLength);
        LONG.set(store.arena(), at, timeMs);
        System.arraycopy(value, valueAt, store.arena(), at + Long.BYTES, valueLength);
    }

    /** Moves the latest version to the ended ones, because it has a successor. */
    private void endLatest(byte[] key, int keyAt, int keyLength, int latest, long fromMs, long toMs) {
        int at = store.valueAt(latest) + Long.BYTES;
        byte[] ended = Arrays.copyOfRange(store.arena(), at, store.valueAt(latest) + store.valueLength(latest));
        add(key, keyAt, keyLength, fromMs, toMs, ended, 0, ended.length);
    }

    /** Adds an ended version to its row. It must not overlap with others. */
    private void add(
            byte[] key, int keyAt, int keyLength, long fromMs, long toMs, byte[] value, int valueAt, int valueLength) {
        storeSegments.onUsed(segmentOf(toMs));
        int slot = rowSlot(key, keyAt, keyLength, segmentOf(toMs));
        store.load();
        VersionRow before = row.read(store.arena(), store.valueAt(slot), store.valueLength(slot));
        while (before.next() && before.toMs() <= fromMs) {
            // Skips the versions before the new one.
            continue;
        }
        int at = before.entryAt();
        replace(slot, at, at, () -> VersionRow.write(fromMs, toMs, value, valueAt, valueLength, rewritten));
    }

    /**
     * Splits the row's current entry, which is valid at {@code timeMs}: from this time on, the new version is valid.
     * Returns the end of the new version.
     */
    private long split(
            byte[] key,
            int keyAt,
            int keyLength,
            long segment,
            long timeMs,
            byte[] value,
            int valueAt,
            int valueLength) {
        long fromMs = row.fromMs();
        long toMs = row.toMs();
        int entryAt = row.entryAt();
        int entryEnd = row.entryEnd();
        int oldLength = row.valueLength();
        byte[] old =
                oldLength < 0 ? NO_BYTES : Arrays.copyOfRange(row.bytes(), row.valueAt(), row.valueAt() + oldLength);
        int slot = rowSlot(key, keyAt, keyLength, segment);
        store.load();
        replace(slot, entryAt, entryEnd, () -> VersionRow.write(timeMs, toMs, value, valueAt, valueLength, rewritten));
        if (fromMs < timeMs) {
            add(key, keyAt, keyLength, fromMs, timeMs, old, 0, oldLength);
        }
        return toMs;
    }

    /**
     * Records a deletion after all other versions. Nothing is written if the previous version already ends at this
     * time.
     */
    private void markDeleted(byte[] key, int keyAt, int keyLength, long timeMs) {
        VersionRow before = row(key, keyAt, keyLength, segmentOf(timeMs));
        while (before.next()) {
            if (before.toMs() == timeMs) {
                return;
            }
        }
        add(key, keyAt, keyLength, timeMs, timeMs, NO_BYTES, 0, -1);
    }

    /** Replaces a part of a row. The capacity grows in powers of two, because most rows are extended at their end. */
    private void replace(int slot, int from, int to, Runnable writing) {
        int length = Math.max(0, store.valueLength(slot));
        int at = store.valueAt(slot);
        rewritten.clear();
        rewritten.write(store.arena(), at, from);
        writing.run();
        rewritten.write(store.arena(), at + to, length - to);
        int size = rewritten.size();
        store.reserve(slot, Math.max(64, Integer.highestOneBit(size - 1) << 1));
        int into = store.reserve(slot, size);
        System.arraycopy(rewritten.array(), 0, store.arena(), into, size);
    }

    /** Returns the latest version, or null if there is none or it is a deletion. */
    public @Nullable Version get(byte[] key) {
        compose(LATEST, key, 0, key.length);
        byte[] found = store.get(Arrays.copyOf(composed, composedLength));
        return found == null
                ? null
                : new Version(
                        Arrays.copyOfRange(found, Long.BYTES, found.length),
                        (long) LONG.get(found, 0),
                        VALID_TO_UNDEFINED);
    }

    /**
     * Returns the version that was valid at a time. Returns null if there was none, if it was a deletion, or if the
     * time is before the retention time.
     */
    public @Nullable Version get(byte[] key, long asOfMs) {
        Version latest = get(key);
        if (latest != null && latest.validFromMs() <= asOfMs) {
            return latest;
        }
        return getEnded(key, asOfMs);
    }

    /** Returns a version like {@link #get(byte[], long)}, for a key whose latest version is known to begin later. */
    public @Nullable Version getEnded(byte[] key, long asOfMs) {
        long nowMs = storeSegments.streamTimeMs();
        if (asOfMs < 0 || asOfMs < nowMs - retentionMs) {
            return null;
        }
        for (long segment = firstSegment(asOfMs); segment != Long.MAX_VALUE; segment = storeSegments.after(segment)) {
            compose(segment, key, 0, key.length);
            byte[] found = store.get(Arrays.copyOf(composed, composedLength));
            if (found != null && row.read(found, 0, found.length).seekEndAfter(asOfMs)) {
                return row.fromMs() <= asOfMs && row.valueLength() >= 0 ? version() : null;
            }
        }
        return null;
    }

    private Version version() {
        return new Version(
                Arrays.copyOfRange(row.bytes(), row.valueAt(), row.valueAt() + row.valueLength()),
                row.fromMs(),
                row.toMs());
    }

    /**
     * Returns the versions that were valid at some time from {@code fromMs} to {@code toMs}, both inclusive. They are
     * sorted by time, and do not include deletions.
     */
    public List<Version> versions(byte[] key, long fromMs, long toMs) {
        List<Version> found = new ArrayList<>();
        long nowMs = storeSegments.streamTimeMs();
        long firstMs = Math.max(Math.max(0, fromMs), nowMs - retentionMs);
        for (long segment = firstSegment(firstMs); segment != Long.MAX_VALUE; segment = storeSegments.after(segment)) {
            compose(segment, key, 0, key.length);
            byte[] stored = store.get(Arrays.copyOf(composed, composedLength));
            if (stored != null) {
                row.read(stored, 0, stored.length);
                while (row.next()) {
                    if (row.toMs() > firstMs && row.fromMs() <= toMs && row.valueLength() >= 0) {
                        found.add(version());
                    }
                }
            }
        }
        Version latest = get(key);
        if (latest != null && latest.validFromMs() <= toMs) {
            found.add(latest);
        }
        return found;
    }
}
