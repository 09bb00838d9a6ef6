package io.splashdam.state;

import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Describes the structure of a store's keys, and how long the entries are retained.
 *
 * <pre>
 *   KEY_VALUE   key
 *   WINDOW      segment:8 | key start:8 sequence:4      the part after the segment is the changelog's key,
 *   SESSION     segment:8 | key end:8 start:8           in the same format as in Kafka Streams
 *   VERSIONED   segment:8 | key                         see {@code VersionedStore}; the changelog has a record for each version
 * </pre>
 *
 * <p>A segment covers {@code segmentMs} of time. The windows of a key are found with one seek for each segment, and
 * expired segments are removed with one range deletion.
 *
 * @param kind the kind of store
 * @param retentionMs how far behind stream time an entry can be before it expires, in milliseconds
 * @param segmentMs the length of a segment in milliseconds
 * @param retainsDuplicates true if there can be several values for the same key and time, which are distinguished by a
 *     sequence number
 */
public record StoreShape(Kind kind, long retentionMs, long segmentMs, boolean retainsDuplicates) {
    /** A key-value store whose entries do not expire. */
    public static final StoreShape KEY_VALUE = new StoreShape(Kind.KEY_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, false);

    /** How much longer than a versioned store its changelog keeps all versions, as in Kafka Streams. */
    private static final long ADDITIONAL_COMPACTION_LAG_MS = 24 * 60 * 60 * 1000L;

    private static final long MIN_SEGMENT_MS = 60_000L;
    private static final int SEGMENT_BYTES = Long.BYTES;

    /** A query for an earlier version reads the key in each segment, so the number of segments is limited. */
    private static final int MAX_VERSION_SEGMENTS = 64;

    // With longer segments, the key of the stored stream time would collide with the latest versions.
    private static final long MAX_VERSION_SEGMENT_MS = 1L << 60;

    /** Specifies the kind of store, which determines the structure of its keys. */
    public enum Kind {
        /** The serialized key. */
        KEY_VALUE(0),

        /** The serialized key, the start of the window and a sequence number. */
        WINDOW(Long.BYTES + Integer.BYTES),

        /** The serialized key, the end of the session and its start. */
        SESSION(2 * Long.BYTES),

        /** The serialized key. The value contains several versions with their times. */
        VERSIONED(0);

        private final int suffixBytes;

        Kind(int suffixBytes) {
            this.suffixBytes = suffixBytes;
        }

        /** Returns the number of bytes after the serialized key. */
        public int suffixBytes() {
            return suffixBytes;
        }
    }

    /** Validates the retention and the segment interval. */
    public StoreShape {
        if (retentionMs < 0 || segmentMs <= 0) {
            throw new IllegalArgumentException("Expected a retention of at least 0 ms and segments of at least 1 ms,"
                    + " but found " + retentionMs + " and " + segmentMs);
        }
    }

    /**
     * Returns a key-value store whose entries expire when they have not been updated for {@code ttlMs}; see {@code
     * Expiry}.
     */
    public static StoreShape expiring(long ttlMs) {
        return new StoreShape(Kind.KEY_VALUE, ttlMs, Long.MAX_VALUE, false);
    }

    /** Returns true for a key-value store with a time to live. */
    public boolean isExpiring() {
        return kind == Kind.KEY_VALUE && retentionMs != Long.MAX_VALUE;
    }

    /**
     * Returns a window store with the same segments as in Kafka Streams: half of the retention time, but at least a
     * minute.
     */
    public static StoreShape window(long retentionMs, boolean retainsDuplicates) {
        return new StoreShape(Kind.WINDOW, retentionMs, segmentMs(retentionMs), retainsDuplicates);
    }

    /**
     * Returns a window store with one segment for each window start. Its entries are sorted by start and key, which is
     * efficient for operators that read all closed windows (WindowStoreBenchmark).
     */
    public static StoreShape windowByStart(long retentionMs, long advanceMs) {
        return new StoreShape(Kind.WINDOW, retentionMs, advanceMs, false);
    }

    /** Returns a session store with the same segments as in Kafka Streams. */
    public static StoreShape session(long retentionMs) {
        return new StoreShape(Kind.SESSION, retentionMs, segmentMs(retentionMs), false);
    }

    /** Returns a versioned store with the same segments as in Kafka Streams. */
    public static StoreShape versioned(long retentionMs) {
        long segmentMs = retentionMs <= 60_000
                ? Math.max(retentionMs / 3, 2_000)
                : retentionMs <= 300_000
                        ? Math.max(retentionMs / 5, 20_000)
                        : retentionMs <= 3_600_000
                                ? Math.max(retentionMs / 12, 60_000)
                                : Math.max(retentionMs / 24, 300_000);
        return versioned(retentionMs, segmentMs);
    }

    /**
     * Returns a versioned store with segments of this length. They are longer if more than {@value
     * #MAX_VERSION_SEGMENTS} would be needed.
     */
    public static StoreShape versioned(long retentionMs, long segmentMs) {
        long longEnoughMs = Math.max(segmentMs, retentionMs / MAX_VERSION_SEGMENTS);
        return new StoreShape(Kind.VERSIONED, retentionMs, Math.min(longEnoughMs, MAX_VERSION_SEGMENT_MS), false);
    }

    private static long segmentMs(long retentionMs) {
        return Math.max(retentionMs / 2, MIN_SEGMENT_MS);
    }

    /** Returns the number of bytes before the changelog's key. */
    public int prefixBytes() {
        return kind == Kind.KEY_VALUE ? 0 : SEGMENT_BYTES;
    }

    /**
     * Returns the time that determines the age of an entry: the start of a window, the end of a session, or 0 for other
     * stores.
     *
     * @param key an array with the changelog's key
     */
    public long timeMs(byte[] key, int at, int length) {
        if (kind == Kind.KEY_VALUE || kind == Kind.VERSIONED) {
            return 0L;
        }
        if (length < kind.suffixBytes()) {
            throw new StateException("Expected a key of at least " + kind.suffixBytes()
                    + " bytes in a changelog of kind " + kind + ", but found " + length);
        }
        return ByteBuffer.wrap(key).getLong(at + length - kind.suffixBytes());
    }

    /** Returns true if the changelog of such a store can contain a record with this key. */
    public boolean isChangelogKey(byte[] key, int at, int length) {
        return switch (kind) {
            case KEY_VALUE, VERSIONED -> true;
            case WINDOW -> isWindowKey(key, at, length, retainsDuplicates) || isTimeKey(key, at, length);
            case SESSION -> isSessionKey(key, at, length) || isTimeKey(key, at, length);
        };
    }

    /**
     * Returns true for the key of a time that a window or session store stores beside its entries; see {@code
     * StoreSegments}.
     */
    public static boolean isTimeKey(byte[] key, int at, int length) {
        return (length == Kind.WINDOW.suffixBytes() || length == Kind.SESSION.suffixBytes())
                && ByteBuffer.wrap(key).getLong(at) == Long.MIN_VALUE;
    }

    /**
     * Returns true if the key ends with the start of a window and a sequence number. The number is 0 unless there are
     * duplicates.
     */
    public static boolean isWindowKey(byte[] key, int at, int length, boolean retainsDuplicates) {
        if (length < Kind.WINDOW.suffixBytes()) {
            return false;
        }
        ByteBuffer bytes = ByteBuffer.wrap(key);
        int end = at + length;
        return bytes.getLong(end - Kind.WINDOW.suffixBytes()) >= 0
                && (retainsDuplicates || bytes.getInt(end - Integer.BYTES) == 0);
    }

    /**
     * Adapts the key of a window store to a copy of its changelog. A store numbers new duplicates from the end of its
     * changelog on, so a shorter copy would let them replace existing ones.
     *
     * @param nextOffset follows the record in the copy
     */
    public static void renumber(byte[] key, int at, int length, long nextOffset) {
        if (!isTimeKey(key, at, length) && !isWindowKey(key, at, length, false)) {
            ByteBuffer.wrap(key).putInt(at + length - Integer.BYTES, (int) (nextOffset & Integer.MAX_VALUE));
        }
    }

    /** Returns true if the key ends with the end and the start of a session. */
    public static boolean isSessionKey(byte[] key, int at, int length) {
        if (length < Kind.SESSION.suffixBytes()) {
            return false;
        }
        ByteBuffer bytes = ByteBuffer.wrap(key);
        long startMs = bytes.getLong(at + length - Long.BYTES);
        return startMs >= 0 && bytes.getLong(at + length - Kind.SESSION.suffixBytes()) >= startMs;
    }

    /** Returns the segment of the entry with this changelog key. */
    public long segmentOf(byte[] key, int at, int length) {
        return timeMs(key, at, length) / segmentMs;
    }

    /**
     * Returns the topic settings that the changelog of such a store requires.
     *
     * @param additionalRetentionMs how much longer than the store the changelog keeps windows and sessions
     */
    public Map<String, String> changelogConfig(long additionalRetentionMs) {
        if (kind == Kind.KEY_VALUE) {
            return Map.of("cleanup.policy", "compact");
        }
        long retained = retentionMs + (kind == Kind.VERSIONED ? ADDITIONAL_COMPACTION_LAG_MS : additionalRetentionMs);
        if (kind == Kind.VERSIONED) {
            return Map.of(
                    "cleanup.policy",
                    "compact",
                    "min.compaction.lag.ms",
                    Long.toString(retained < 0 ? Long.MAX_VALUE : retained));
        }
        return Map.of("cleanup.policy", "compact,delete", "retention.ms", Long.toString(retained < 0 ? -1 : retained));
    }
}
